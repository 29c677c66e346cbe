package org.ackmark.wal.released;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericDeclaration;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What programs can use of some types, as lines of text that begin with the type's name.
 *
 * <p>Each line is either a <em>promise</em>, which breaks a program when it vanishes, or a
 * <em>demand</em> on whoever implements the type, which breaks one when it appears. So there is a
 * line for "can be extended" and none for "final".
 */
public final class PublicSignatures {
  private static final String DEMAND = " demands ";
  private static final String OPEN = " can be extended";

  private final Set<String> lines = new TreeSet<>();

  private PublicSignatures() {}

  /** The lines of those of these types that programs see, sorted. */
  public static Set<String> of(List<Class<?>> types) {
    PublicSignatures signatures = new PublicSignatures();
    types.stream().filter(PublicSignatures::isVisible).forEach(signatures::describe);
    return signatures.lines;
  }

  /** All types that were compiled together with {@code sample}. */
  public static List<Class<?>> typesBeside(Class<?> sample) throws IOException, URISyntaxException {
    Path root = Path.of(sample.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString().replace('/', '.'))
          .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .sorted()
          .<Class<?>>map(name -> load(name, sample.getClassLoader()))
          .toList();
    }
  }

  private static Class<?> load(String name, ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether a line asks something of whoever implements the type. */
  static boolean isDemand(String line) {
    return line.contains(DEMAND);
  }

  /** The line that says that programs may extend or implement the type of {@code line}. */
  static String openness(String line) {
    return line.substring(0, line.indexOf(' ')) + OPEN;
  }

  private static boolean isVisible(Class<?> type) {
    boolean visible = isVisible(type.getModifiers()) && !type.isAnonymousClass();
    return visible && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private void describe(Class<?> type) {
    boolean open = isOpen(type);
    add(type, (" " + kind(type) + " " + typeParameters(type)).stripTrailing());
    supertypes(type).forEach(each -> add(type, " is " + each.getTypeName()));
    if (open) {
      add(type, OPEN);
      demands(type).forEach(each -> add(type, DEMAND + signature(each)));
    }
    if (type.isSealed()) {
      Arrays.stream(type.getPermittedSubclasses())
          .filter(PublicSignatures::isVisible)
          .forEach(each -> add(type, " permits " + each.getTypeName()));
    }
    if (type.isRecord()) {
      Arrays.stream(type.getRecordComponents())
          .forEach(each ->
              add(
                  type,
                  " component " + each.getGenericType().getTypeName() + " " + each.getName()));
    }
    fields(type).forEach(each -> add(type, " field " + signature(each)));
    Arrays.stream(type.getDeclaredConstructors())
        .filter(each -> isVisible(each.getModifiers()))
        .forEach(each -> constructor(type, each, open));
    methods(type).forEach(each -> method(type, each, open));
  }

  private void constructor(Class<?> type, Constructor<?> constructor, boolean open) {
    if (Modifier.isPublic(constructor.getModifiers()) && !isAbstract(type.getModifiers())) {
      add(type, " new" + parameters(constructor));
    }
    if (open) {
      add(type, " super" + parameters(constructor));
    }
  }

  private void method(Class<?> type, Method method, boolean open) {
    String visibility = Modifier.isPublic(method.getModifiers()) ? " " : " protected ";
    add(type, visibility + signature(method));
    int restricting = Modifier.FINAL | Modifier.STATIC;
    if (open && !type.isInterface() && (method.getModifiers() & restricting) == 0) {
      add(type, " lets override " + signature(method));
    }
  }

  private void add(Class<?> type, String rest) {
    lines.add(type.getName() + rest);
  }

  private static String kind(Class<?> type) {
    if (type.isAnnotation()) {
      return "annotation";
    } else if (type.isInterface()) {
      return "interface";
    } else if (type.isEnum()) {
      return "enum";
    }
    String kind = type.isRecord() ? "record" : "class";
    return Modifier.isStatic(type.getModifiers()) || type.getEnclosingClass() == null
        ? kind
        : "inner " + kind;
  }

  /** Whether a program can write a subtype: nothing is final, sealed, or hidden from it. */
  private static boolean isOpen(Class<?> type) {
    boolean constructible =
        type.isInterface()
            || Arrays.stream(type.getDeclaredConstructors())
                .anyMatch(each -> isVisible(each.getModifiers()));
    return constructible
        && !type.isSealed()
        && !Modifier.isFinal(type.getModifiers())
        && !type.isEnum()
        && demands(type).allMatch(each -> isVisible(each.getModifiers()));
  }

  /** Methods that a subtype must write. */
  private static Stream<Method> demands(Class<?> type) {
    return Stream.concat(
            Arrays.stream(type.getMethods()),
            Arrays.stream(type.getDeclaredMethods())
                .filter(each -> !Modifier.isPublic(each.getModifiers())))
        .filter(each -> isAbstract(each.getModifiers()) && !isImplied(type, each));
  }

  private static boolean isAbstract(int modifiers) {
    return Modifier.isAbstract(modifiers);
  }

  /** All visible supertypes: an interface may move to a superclass without a break. */
  private static Set<Type> supertypes(Class<?> type) {
    Set<Type> all = new LinkedHashSet<>();
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .filter(each -> each != Object.class)
        .forEach(each -> {
          Class<?> raw = raw(each);
          if (isVisible(raw)) {
            all.add(each);
          }
          if (!raw.getName().startsWith("java.")) {
            all.addAll(supertypes(raw));
          }
        });
    return all;
  }

  private static Class<?> raw(Type type) {
    return type instanceof ParameterizedType generic
        ? (Class<?>) generic.getRawType()
        : (Class<?>) type;
  }

  private static Stream<Field> fields(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(each -> isVisible(each.getModifiers()) && !each.isSynthetic());
  }

  /** Its own methods, and those that it has from supertypes that programs don't see. */
  private static Stream<Method> methods(Class<?> type) {
    return Stream.concat(
            Arrays.stream(type.getDeclaredMethods()),
            Arrays.stream(type.getMethods()).filter(each -> !isVisible(each.getDeclaringClass())))
        .filter(each -> isVisible(each.getModifiers()) && !each.isSynthetic())
        .filter(each -> !isImplied(type, each));
  }

  /** Methods that every object, enum or record has. */
  private static boolean isImplied(Class<?> type, Method method) {
    String name = method.getName();
    return switch (method.getParameterCount()) {
      case 0 ->
          Set.of("hashCode", "toString").contains(name)
              || (type.isEnum() && name.equals("values"))
              || (type.isRecord()
                  && Arrays.stream(type.getRecordComponents())
                      .anyMatch(each -> each.getName().equals(name)));
      case 1 ->
          (name.equals("equals") && method.getParameterTypes()[0] == Object.class)
              || (type.isEnum() && name.equals("valueOf"));
      default -> false;
    };
  }

  private static String signature(Field field) {
    return modifiers(field) + field.getGenericType().getTypeName() + " " + field.getName();
  }

  private static String signature(Method method) {
    return modifiers(method)
        + typeParameters(method)
        + method.getGenericReturnType().getTypeName()
        + " "
        + method.getName()
        + parameters(method);
  }

  /** Whether it needs an object, and whether a field can be written. */
  private static String modifiers(Member member) {
    String modifiers = Modifier.isStatic(member.getModifiers()) ? "static " : "";
    return member instanceof Field && Modifier.isFinal(member.getModifiers())
        ? modifiers + "final "
        : modifiers;
  }

  private static String parameters(Executable executable) {
    String thrown =
        Arrays.stream(executable.getGenericExceptionTypes())
            .filter(each -> !(each instanceof Class<?> raw) || isChecked(raw))
            .map(Type::getTypeName)
            .sorted()
            .collect(Collectors.joining(", "));
    return Arrays.stream(executable.getGenericParameterTypes())
            .map(Type::getTypeName)
            .collect(Collectors.joining(", ", "(", ")"))
        + (executable.isVarArgs() ? " varargs" : "")
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static boolean isChecked(Class<?> exception) {
    return !RuntimeException.class.isAssignableFrom(exception)
        && !Error.class.isAssignableFrom(exception);
  }

  private static String typeParameters(GenericDeclaration declaration) {
    return declaration.getTypeParameters().length == 0
        ? ""
        : Arrays.stream(declaration.getTypeParameters())
            .map(PublicSignatures::typeParameter)
            .collect(Collectors.joining(", ", "<", "> "));
  }

  private static String typeParameter(TypeVariable<?> variable) {
    return Arrays.stream(variable.getBounds())
        .map(Type::getTypeName)
        .collect(Collectors.joining(" & ", variable.getName() + " extends ", ""));
  }
}
