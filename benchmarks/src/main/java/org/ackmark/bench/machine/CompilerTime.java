package org.ackmark.bench.machine;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The time that the JIT compiler threads spent running on a CPU and waiting for a CPU. Instances
 * can be added and subtracted, for example to find the time spent during one measurement.
 *
 * @param runningNs CPU time
 * @param waitingNs time spent runnable but waiting for a CPU
 */
public record CompilerTime(long runningNs, long waitingNs) {
  public static final CompilerTime NONE = new CompilerTime(0, 0);

  /**
   * Returns the time of this JVM's compiler so far, as the kernel's scheduler counts it. Without
   * scheduler statistics, falls back to the JVM's own counter, which includes waits for a CPU and
   * grows only when a compilation ends. Thread-safe.
   */
  public static CompilerTime ofThisJvm() {
    CompilerTime sum = NONE;
    for (File file : Threads.SCHEDULER_FILES) {
      sum = sum.plus(read(file));
    }
    if (sum.runningNs > 0) {
      return sum;
    }
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean(); // null under -Xint
    return compiler == null
        ? NONE
        : new CompilerTime(TimeUnit.MILLISECONDS.toNanos(compiler.getTotalCompilationTime()), 0);
  }

  public CompilerTime plus(CompilerTime other) {
    return new CompilerTime(runningNs + other.runningNs, waitingNs + other.waitingNs);
  }

  public CompilerTime since(CompilerTime earlier) {
    return new CompilerTime(runningNs - earlier.runningNs, waitingNs - earlier.waitingNs);
  }

  private static CompilerTime read(File file) {
    byte[] line = new byte[64];

    try (InputStream in = new FileInputStream(file)) {
      int length = in.read(line);
      return new CompilerTime(
          KernelFiles.field(line, length, 0), KernelFiles.field(line, length, 1));
    } catch (IOException e) {
      throw new UncheckedIOException("read " + file, e);
    }
  }

  /** The compiler's threads, found on first use (Documentation/scheduler/sched-stats.rst). */
  private static final class Threads {
    static final List<File> SCHEDULER_FILES = arePermanent() ? find() : List.of();

    /** The kernel forgets the time of a thread that ends, so jvm.options keeps them all. */
    private static boolean arePermanent() {
      HotSpotDiagnosticMXBean jvm =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      return jvm != null
          && jvm.getVMOption("UseDynamicNumberOfCompilerThreads").getValue().equals("false");
    }

    private static List<File> find() {
      return KernelFiles.entries(Path.of("/proc/self/task"))
          .filter(task ->
              KernelFiles.text(task.resolve("comm")).orElse("").matches("C[12] Compiler.*|JVMCI.*"))
          .map(task -> task.resolve("schedstat").toFile())
          .filter(File::canRead)
          .toList();
    }
  }
}
