package org.ackmark.wal.errors;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * A second class loader for Ackmark, in whose classes each allocation first asks {@link Heap}.
 * Tests and the simulated disk are loaded again too, but never fail.
 */
public final class FailingAllocations extends ClassLoader {
  /** Methods of the JDK that allocate for the caller, or start a thread. */
  private static final Set<String> ALLOCATING =
      Set.of(
          "add",
          "put",
          "copyOf",
          "copyOfRange",
          "stream",
          "duplicate",
          "allocate",
          "allocateDirect",
          "ofConfined",
          "execute",
          "schedule",
          "start");

  private final String failing;

  /**
   * Creates a loader that shares the JDK, libraries and {@link Heap} with the tests.
   *
   * @param failing how the names of the classes begin whose allocations can fail
   */
  public FailingAllocations(String failing) {
    super(FailingAllocations.class.getClassLoader());
    this.failing = failing;
  }

  /** Loads the lifecycle again, and makes one for the variant with this label. */
  public Callable<?> lifecycle(Class<? extends Callable<?>> type, String variant)
      throws ReflectiveOperationException {
    return (Callable<?>)
        loadClass(type.getName()).getConstructor(String.class).newInstance(variant);
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("org.ackmark.") || name.equals(Heap.class.getName())) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded != null ? loaded : findClass(name);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    URL url = getResource(name.replace('.', '/') + ".class");
    if (url == null) {
      throw new ClassNotFoundException(name);
    }
    try (InputStream in = url.openStream()) {
      byte[] bytes = in.readAllBytes();
      boolean ofTests = url.toString().matches(".*(/test-classes/|/test/|-tests\\.jar!).*");
      byte[] used =
          !ofTests && name.startsWith(failing) && !name.contains(".sim.")
              ? asking(name, bytes)
              : bytes;
      return defineClass(name, used, 0, used.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private byte[] asking(String name, byte[] bytes) {
    ClassHierarchyResolver types = ClassHierarchyResolver.ofClassLoading(getParent());
    ClassFile classes = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(types));
    return classes.transformClass(
        classes.parse(bytes),
        ClassTransform.transformingMethodBodies(
            method -> !method.methodName().equalsString("<clinit>"),
            CodeTransform.ofStateful(() -> new Asking(name))));
  }

  private static final class Asking implements CodeTransform {
    private final String className;
    private int line;

    Asking(String className) {
      this.className = className;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LineNumber number) {
        line = number.line();
      } else if (allocates(element)) {
        code.loadConstant(className + ":" + line);
        code.invokestatic(
            ClassDesc.of(Heap.class.getName()), "allocate", MethodTypeDesc.of(CD_void, CD_String));
      }
      code.with(element);
    }

    private static boolean allocates(CodeElement element) {
      return switch (element) {
        case NewObjectInstruction _,
            NewPrimitiveArrayInstruction _,
            NewReferenceArrayInstruction _ ->
            true;
        case InvokeDynamicInstruction lambda -> lambda.typeSymbol().parameterCount() > 0;
        case InvokeInstruction call ->
            call.owner().asInternalName().startsWith("java/")
                && ALLOCATING.contains(call.name().stringValue());
        default -> false;
      };
    }
  }
}
