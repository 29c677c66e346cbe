package org.ackmark.wal.schedules;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.pastalab.fray.instrumentation.base.ApplicationCodeTransformer;

/**
 * Writes classes with the hooks that a search needs.
 *
 * <p>Fray's hooks at monitors and clocks stay as its agent would add them. Its hooks at fields and
 * arrays are replaced: they take most of a schedule's time, and miss acquiring and releasing
 * accesses. Instead each volatile field and each call of a concurrent class is a step of {@link
 * StallingScheduler}. The simulated disk gets no hooks, so its operations are atomic; the format
 * shares nothing.
 */
final class Hooks {
  private static final String FRAY = "org/pastalab/fray/runtime/Runtime";
  private static final ClassDesc SCHEDULER = ClassDesc.of(StallingScheduler.class.getName());
  private static final Set<String> SPINS = Set.of("yield", "parkNanos");

  private final Set<String> volatileFields = new HashSet<>();

  /** Reads which fields are volatile from all classes under {@code root}. */
  Hooks(Path root) throws IOException {
    for (Path file : classesIn(root)) {
      ClassModel model = ClassFile.of().parse(file);
      for (FieldModel field : model.fields()) {
        if (field.flags().has(AccessFlag.VOLATILE)) {
          volatileFields.add(model.thisClass().asInternalName() + "." + field.fieldName());
        }
      }
    }
  }

  private static List<Path> classesIn(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(".class")).toList();
    }
  }

  /** Writes every class under {@code from} to its place under {@code to}. */
  void add(Path from, Path to) throws IOException {
    for (Path file : classesIn(from)) {
      byte[] plain = Files.readAllBytes(file);
      String name = ClassFile.of().parse(plain).thisClass().asInternalName();
      if (!name.contains("/sim/")
          && !name.contains("/format/")
          && !name.contains(SCHEDULER.displayName())) {
        Path target = to.resolve(name + ".class");
        Files.createDirectories(target.getParent());
        Files.write(target, withHooks(name, plain));
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // when it fails, Fray returns the array that it was given
  private byte[] withHooks(String name, byte[] plain) {
    byte[] hooked = new ApplicationCodeTransformer().transform(null, name, null, null, plain);
    if (hooked == plain) {
      throw new IllegalStateException("Fray can't add its hooks to class=" + name);
    }
    return ClassFile.of()
        .transformClass(
            ClassFile.of().parse(hooked),
            ClassTransform.transformingMethodBodies(
                CodeTransform.ofStateful(() -> new Steps(name))));
  }

  /**
   * Fray leaves the JDK its real clock, by which delayed tasks would run at no repeatable step. Its
   * timed waits end at the whole millisecond before, so they are made longer.
   */
  static byte[] inVirtualTime(byte[] hooked) {
    CodeTransform clock =
        (code, element) -> {
          String called = element instanceof InvokeInstruction i ? i.name().stringValue() : "";
          switch (called) {
            case "nanoTime" ->
                code.invokestatic(
                    ClassDesc.ofInternalName(FRAY), "onNanoTime", MethodTypeDesc.of(CD_long));
            case "onConditionAwaitNanos" -> code.loadConstant(999_999L).ladd().with(element);
            default -> code.with(element);
          }
        };
    return ClassFile.of()
        .transformClass(
            ClassFile.of().parse(hooked), ClassTransform.transformingMethodBodies(clock));
  }

  /** Rewrites one method. */
  private final class Steps implements CodeTransform {
    private final String className;
    private int line;

    Steps(String className) {
      this.className = className;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      switch (element) {
        case LineNumber number -> line = number.line();
        case FieldInstruction field
            when volatileFields.contains(field.owner().asInternalName() + "." + field.name()) ->
            step(code, field.opcode() == Opcode.PUTFIELD);
        case InvokeInstruction call when isOfFray(call, "onArray") || isOfFray(call, "Field") -> {
          call.typeSymbol().parameterList().forEach(_ -> code.pop());
          return;
        }
        case InvokeInstruction call when SPINS.contains(call.name().stringValue()) ->
            code.invokestatic(SCHEDULER, "spin", MethodTypeDesc.of(CD_void));
        case InvokeInstruction call when call.name().equalsString("unpark") -> {
          step(code, false);
          code.invokestatic(SCHEDULER, "unpark", call.typeSymbol());
          return;
        }
        case InvokeInstruction call when isConcurrent(call) ->
            step(code, call.name().stringValue().matches("(set|compareAnd|getAnd|add|put).*"));
        default -> {}
      }
      code.with(element);
    }

    private void step(CodeBuilder code, boolean writes) {
      code.loadConstant(className.hashCode() + 977 * line++);
      code.invokestatic(SCHEDULER, writes ? "write" : "read", MethodTypeDesc.of(CD_void, CD_int));
    }
  }

  private static boolean isOfFray(InvokeInstruction call, String hook) {
    return call.owner().asInternalName().equals(FRAY) && call.name().stringValue().contains(hook);
  }

  private static boolean isConcurrent(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    boolean shares = owner.startsWith("java/util/concurrent/") && !owner.endsWith("/TimeUnit");
    return shares && !call.name().equalsString("<init>")
        || owner.equals("java/lang/invoke/VarHandle")
        || owner.equals(FRAY) && call.name().equalsString("onMonitorEnter");
  }
}
