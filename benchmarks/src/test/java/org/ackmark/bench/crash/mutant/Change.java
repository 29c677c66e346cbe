package org.ackmark.bench.crash.mutant;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.util.function.Predicate;

/**
 * A change to the code of one method of the log. It knows how many places it must find, so that it
 * fails visibly if the method is rewritten. Immutable.
 *
 * @param type the class, without {@code org.ackmark.wal.}
 * @param method its name; all overloads are searched; {@code lambda$} and a name for the lambdas of
 *     that method
 * @param place the code to replace
 * @param number which of the matches, from 1
 * @param places the expected number of matches
 * @param replacement the new code
 */
record Change(
    String type,
    String method,
    Predicate<CodeElement> place,
    int number,
    int places,
    Replacement replacement) {

  private static final ClassLoader LOADER = Change.class.getClassLoader();

  /** Emits code instead of an element. */
  @FunctionalInterface
  interface Replacement {
    void emit(CodeBuilder code, CodeElement replaced);
  }

  /** Returns a copy that changes only the {@code nth} of {@code count} matches. */
  Change only(int nth, int count) {
    return new Change(type, method, place, nth, count, replacement);
  }

  private boolean isSearched(String name) {
    return name.equals(method) || name.startsWith(method + "$");
  }

  String className() {
    return "org.ackmark.wal." + type;
  }

  /** Returns the compiled bytes of a class; {@code type} is without {@code org.ackmark.wal.} */
  static byte[] original(String type) throws IOException {
    String file = "org/ackmark/wal/" + type.replace('.', '/') + ".class";
    try (InputStream in = LOADER.getResourceAsStream(file)) {
      return in.readAllBytes();
    }
  }

  /**
   * Returns the class with this change.
   *
   * @param original its bytes, perhaps with other changes
   * @throws IllegalStateException if the code differs from what this change expects
   */
  byte[] apply(byte[] original) {
    ClassFile classFile =
        ClassFile.of(
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(LOADER)));
    ClassModel model = classFile.parse(original);
    int[] found = new int[1];
    CodeTransform code =
        (builder, element) -> {
          if (place.test(element) && ++found[0] == number) {
            replacement.emit(builder, element);
          } else {
            builder.with(element);
          }
        };
    byte[] changed =
        classFile.transformClass(
            model,
            ClassTransform.transformingMethodBodies(
                m -> isSearched(m.methodName().stringValue()), code));
    if (found[0] != places) {
      throw new IllegalStateException(
          "%s.%s has %s such places, and %s were expected"
              .formatted(type, method, found[0], places));
    }
    return changed;
  }
}
