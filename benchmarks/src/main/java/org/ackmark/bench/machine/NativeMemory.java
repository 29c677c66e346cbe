package org.ackmark.bench.machine;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.locks.LockSupport;

/** Gives the buffers of closed logs back to the kernel, so that an idle JVM does not hold them. */
public final class NativeMemory {
  /** Another thread frees the buffers that the collector has found. */
  private static final long FREEING_NS = 100_000_000;

  private NativeMemory() {}

  /** Blocks for a full garbage collection. */
  public static void release() {
    System.gc();
    LockSupport.parkNanos(FREEING_NS);
    try {
      NativeFunctions.call(
          NativeFunctions.link(
              "malloc_trim", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG)),
          0L);
    } catch (UnsupportedOperationException _) {
      // only glibc has this function, and keeps large blocks
    }
  }
}
