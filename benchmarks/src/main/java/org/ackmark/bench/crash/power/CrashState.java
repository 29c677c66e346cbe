package org.ackmark.bench.crash.power;

import java.util.List;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * One possible state of a block device after a crash. The state contains all writes recorded before
 * the crash, except for some data that had not been flushed. The writes and flushes (events) are
 * identified by their index in a {@link BlockTrace}. Immutable.
 *
 * @param shape the pattern of data loss, such as losing one write or all unflushed writes
 * @param from the number of events at the start of the trace that are certainly durable
 * @param cut the index of the first event that the crash prevented
 * @param dropped parts of writes that the device lost, in order
 */
record CrashState(Shape shape, int from, int cut, List<Fragment> dropped) {
  CrashState {
    dropped = List.copyOf(dropped);
  }

  /** The rules by which a device loses its cache in a power failure. */
  enum Shape {
    /** It keeps everything: the kernel crashed, but the power did not fail. */
    KEPT,
    /** It loses everything. */
    DROPPED,
    /** It keeps the first writes. */
    PREFIX,
    /** It loses one write. */
    ONE_DROPPED,
    /** It keeps some writes. */
    SUBSET,
    /** It keeps some sectors of 512 bytes. */
    TORN_SECTORS,
    /** It keeps some blocks of 4 KiB. */
    TORN_BLOCKS,
    /** It keeps everything, and so did the kernel: only the process was killed. */
    UNMOUNTED,
    /** Occurs only in saved states: see {@link StoredTruncation}. */
    TRUNCATED
  }

  /** Returns the state at the end of a trace, in which the device has kept all writes. */
  static CrashState atEnd(BlockTrace trace, Shape shape) {
    return at(trace, trace.events().size() - 1, shape);
  }

  /** Returns the state that keeps every write before an event. */
  static CrashState at(BlockTrace trace, int cut, Shape shape) {
    return new CrashState(shape, trace.durable(cut), cut, List.of());
  }

  /**
   * Returns the class of the crash. If the device lost nothing, missing data had never left the
   * kernel.
   */
  CrashClass crashClass() {
    return switch (shape) {
      case UNMOUNTED -> CrashClass.KILL;
      case KEPT -> CrashClass.KERNEL;
      default -> CrashClass.POWER;
    };
  }

  /** Returns the same state for a trace without its first {@code events}. */
  CrashState after(int events) {
    return new CrashState(
        shape,
        from - events,
        cut - events,
        dropped.stream()
            .map(part -> new Fragment(part.event() - events, part.from(), part.to()))
            .toList());
  }

  /** Returns the power loss that leaves the same content as this kernel crash. */
  CrashState asPowerLoss() {
    return new CrashState(Shape.PREFIX, from, cut, dropped);
  }

  /** Returns the crash of the kernel at the same moment. */
  CrashState asKernelCrash() {
    return new CrashState(Shape.KEPT, from, cut, List.of());
  }

  CrashState dropping(List<Fragment> parts) {
    return new CrashState(shape, from, cut, parts);
  }
}
