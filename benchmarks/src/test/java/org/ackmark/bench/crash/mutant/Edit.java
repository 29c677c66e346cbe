package org.ackmark.bench.crash.mutant;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A small language for mutants: {@code in("commit.LogCore", "syncLocked").without("sync")} is that
 * method without its call of any {@code sync}.
 *
 * @param type the class, without {@code org.ackmark.wal.}
 */
record Edit(String type, String method) {
  private static final ClassDesc SABOTAGE = ClassDesc.of("org.ackmark.bench.crash.mutant.Sabotage");

  static Edit in(String type, String method) {
    return new Edit(type, method);
  }

  /** Returns the descriptor of the log's class of that name. */
  static ClassDesc log(String type) {
    return ClassDesc.of("org.ackmark.wal." + type);
  }

  private Change change(Predicate<CodeElement> place, Change.Replacement replacement) {
    return new Change(type, method, place, 1, 1, replacement);
  }

  private static Predicate<CodeElement> callOf(String name) {
    return element -> element instanceof InvokeInstruction i && i.name().equalsString(name);
  }

  /** Removes a call, and replaces its result by null or zero. */
  Change without(String call) {
    return change(callOf(call), (code, element) -> returned(code, (InvokeInstruction) element, 0));
  }

  /** Removes the assignment of an object to a field. */
  Change notSetting(String field) {
    return change(
        element -> element instanceof FieldInstruction f && f.name().equalsString(field),
        (code, _) -> code.pop2());
  }

  /** Replaces a call by a constant result. */
  Change taking(int result, String call) {
    return change(
        callOf(call), (code, element) -> returned(code, (InvokeInstruction) element, result));
  }

  private static void returned(CodeBuilder code, InvokeInstruction call, int result) {
    List<ClassDesc> arguments = call.typeSymbol().parameterList();
    arguments.reversed().forEach(argument -> pop(code, argument));
    if (call.opcode() != Opcode.INVOKESTATIC) {
      code.pop();
    }
    switch (TypeKind.from(call.typeSymbol().returnType())) {
      case VOID -> {}
      case LONG -> code.loadConstant((long) result);
      case REFERENCE -> code.aconst_null();
      default -> code.loadConstant(result);
    }
  }

  private static void pop(CodeBuilder code, ClassDesc type) {
    if (TypeKind.from(type).slotSize() == 2) {
      code.pop2();
    } else {
      code.pop();
    }
  }

  /** Calls another method of the same object, with the same arguments. */
  Change calling(String other, String instead) {
    return change(
        callOf(instead),
        (code, element) -> {
          InvokeInstruction call = (InvokeInstruction) element;
          code.invoke(
              call.opcode(), call.owner().asSymbol(), other, call.typeSymbol(), call.isInterface());
        });
  }

  /** Calls {@link Sabotage} with the object and its arguments. */
  Change sabotaging(String call, String helper) {
    return change(
        callOf(call),
        (code, element) -> {
          InvokeInstruction original = (InvokeInstruction) element;
          MethodTypeDesc type =
              original.typeSymbol().insertParameterTypes(0, original.owner().asSymbol());
          code.invokestatic(SABOTAGE, helper, type);
        });
  }

  /** Inserts code right before a call, with its arguments on the stack. */
  Change before(String call, Consumer<CodeBuilder> action) {
    return change(
        callOf(call),
        (code, element) -> {
          action.accept(code);
          code.with(element);
        });
  }

  /** Inserts code right after a call, with its result on the stack. */
  Change after(String call, Consumer<CodeBuilder> action) {
    return change(
        callOf(call),
        (code, element) -> {
          code.with(element);
          action.accept(code);
        });
  }

  /** Replaces one constant by another. */
  Change number(long wrong, long right) {
    return change(
        element ->
            element instanceof ConstantInstruction c
                && c.constantValue() instanceof Number n
                && n.longValue() == right,
        (code, element) -> {
          if (((ConstantInstruction) element).typeKind() == TypeKind.LONG) {
            code.loadConstant(wrong);
          } else {
            code.loadConstant((int) wrong);
          }
        });
  }

  /** Skips conditional code: the branch around it is always taken. */
  Change neverIf(Opcode condition) {
    return change(
        branch(condition),
        (code, element) -> {
          forget(code, condition);
          code.goto_(((BranchInstruction) element).target());
        });
  }

  /** Makes conditional code unconditional: the branch around it is never taken. */
  Change alwaysIf(Opcode condition) {
    return change(branch(condition), (code, element) -> forget(code, condition));
  }

  private static Predicate<CodeElement> branch(Opcode condition) {
    return element -> element instanceof BranchInstruction b && b.opcode() == condition;
  }

  private static void forget(CodeBuilder code, Opcode condition) {
    if (condition.name().startsWith("IF_")) { // it compares two operands
      code.pop2();
    } else {
      code.pop();
    }
  }

  /** Replaces the read of a field, whose object is on the stack. */
  Change reading(String field, Consumer<CodeBuilder> instead) {
    return change(
        element ->
            element instanceof FieldInstruction f
                && f.opcode() == Opcode.GETFIELD
                && f.name().equalsString(field),
        (code, element) -> instead.accept(code));
  }

  /** Passes the value of a field through {@link Sabotage}. */
  Change wrapping(String field, String helper) {
    return change(
        element ->
            element instanceof FieldInstruction f
                && f.opcode() == Opcode.GETFIELD
                && f.name().equalsString(field),
        (code, element) -> {
          ClassDesc type = ((FieldInstruction) element).typeSymbol();
          code.with(element);
          sabotage(code, helper, type, type);
        });
  }

  /** Stores the maximum value of a field instead of the latest. */
  Change raisingOnly(String field) {
    return change(
        element ->
            element instanceof FieldInstruction f
                && f.opcode() == Opcode.PUTFIELD
                && f.name().equalsString(field),
        (code, element) -> {
          FieldInstruction f = (FieldInstruction) element;
          code.aload(0)
              .getfield(f.owner().asSymbol(), field, f.typeSymbol())
              .invokestatic(
                  ClassDesc.of("java.lang.Math"),
                  "max",
                  MethodTypeDesc.of(f.typeSymbol(), f.typeSymbol(), f.typeSymbol()))
              .with(element);
        });
  }

  /** Replaces a call by its argument, or by the first of two numbers. */
  Change keepingArgument(String call) {
    return change(
        callOf(call),
        (code, element) -> {
          if (((InvokeInstruction) element).opcode() == Opcode.INVOKESTATIC) {
            code.pop2();
          } else {
            code.swap().pop();
          }
        });
  }

  /** Calls a method of {@link Sabotage}. */
  static void sabotage(CodeBuilder code, String helper, ClassDesc returned, ClassDesc... takes) {
    code.invokestatic(SABOTAGE, helper, MethodTypeDesc.of(returned, takes));
  }
}
