package org.ackmark.bench.measure;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.subject.LogSpec;

/** The flags that let a JVM which measures many windows finish compiling sooner. */
final class CompilerFlags {
  /**
   * What prepares, meters and stores a window. It runs thousands of times between windows, and so
   * would reach the optimising compiler during later ones. Ackmark's logs use none of it to commit.
   */
  private static final List<String> BOOKKEEPING =
      List.of(
          "java.nio.file.",
          "java.util.Formatter",
          "java.util.jar.",
          "java.util.regex.",
          "java.util.zip.Zip",
          "jdk.internal.classfile.",
          "jdk.internal.loader.",
          "jdk.internal.math.",
          "org.ackmark.bench.machine.",
          "org.openjdk.jmh.results.",
          "org.openjdk.jmh.util.",
          "sun.nio.fs.",
          "tools.jackson.");

  private CompilerFlags() {}

  /**
   * Returns flags that change when a method is compiled, not how. HotSpot would drop what waits in
   * its queue while another log runs, put off methods while the queue is long, and use one thread.
   */
  static List<String> eager() {
    List<String> flags =
        new ArrayList<>(
            List.of("-XX:TieredCompileTaskTimeout=600000", "-XX:Tier4LoadFeedback=1000"));
    if (Runtime.getRuntime().availableProcessors() < 4) {
      flags.add("-XX:CICompilerCount=3");
    }
    return flags;
  }

  /**
   * Returns flags that leave the bookkeeping to the quick compiler; none for another project's
   * code, which may need those classes to commit. With this limit the optimising compiler gives up
   * at once. Excluding the methods would leave them to the interpreter.
   */
  static List<String> sparingBookkeeping(LogSpec log) {
    return log.options().isEmpty()
        ? List.of()
        : BOOKKEEPING.stream()
            .map(it -> "-XX:CompileCommand=MaxNodeLimit," + it + "*::*,1")
            .toList();
  }
}
