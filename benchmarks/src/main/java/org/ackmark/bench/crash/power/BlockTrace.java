package org.ackmark.bench.crash.power;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.results.stats.Bisection;

/**
 * The initial content of a block device, and all its writes and flushes up to a simulated power
 * loss. Immutable.
 *
 * <p>Each write or flush is an event, and a crash can be simulated before any event. A parameter
 * named {@code cut} is an event index: the crash happens just before that event.
 */
final class BlockTrace {
  private final PagedImage base;
  private final List<DeviceEvent> events;
  private final int[] durable; // number of certainly durable events before each event

  /**
   * Creates a trace. {@code base} must not change from now on, and the last event must be the cut.
   */
  BlockTrace(PagedImage base, List<DeviceEvent> events) {
    if (events.isEmpty() || !(events.getLast() instanceof DeviceEvent.Cut)) {
      throw new IllegalArgumentException(
          "a block trace must end with a power cut event: events=" + events.size());
    }
    this.base = base;
    this.events = List.copyOf(events);
    this.durable = new int[events.size()];
    for (int i = 1; i < durable.length; i++) {
      int covered = events.get(i - 1) instanceof DeviceEvent.Flush flush ? flush.covered() : 0;
      durable[i] = Math.max(durable[i - 1], covered);
    }
  }

  PagedImage base() {
    return base;
  }

  List<DeviceEvent> events() {
    return events;
  }

  /** Returns the size of all content that is not zero. */
  long sizeBytes() {
    long pages = base.used().cardinality();
    long written =
        events.stream()
            .mapToLong(event -> event instanceof DeviceEvent.Write w ? w.content().length : 0)
            .sum();
    return pages * PagedImage.PAGE_BYTES + written;
  }

  /** Returns the number of leading events that a crash at {@code cut} can't undo. */
  int durable(int cut) {
    return durable[cut];
  }

  long atNs(int cut) {
    return events.get(cut).atNs();
  }

  boolean isWrittenAfter(long atNs) {
    return events.stream()
        .anyMatch(event -> event instanceof DeviceEvent.Write && event.atNs() - atNs > 0);
  }

  /** Returns the first event at or after a time; the cut if there is none. */
  int firstAfter(long atNs) {
    return Bisection.first(0, events.size() - 1, i -> atNs(i) - atNs >= 0);
  }

  /** Returns the indexes of the writes among the events {@code from} to {@code cut}. */
  List<Integer> writes(int from, int cut) {
    return IntStream.range(from, cut)
        .filter(i -> events.get(i) instanceof DeviceEvent.Write)
        .boxed()
        .toList();
  }

  DeviceEvent.Write write(int event) {
    return (DeviceEvent.Write) events.get(event);
  }

  /** Returns the total length of the {@link #writes} in a range, with those of zeros. */
  long writtenBytes(int from, int cut) {
    return writes(from, cut).stream().mapToLong(event -> write(event).lengthBytes()).sum();
  }

  Fragment whole(int event) {
    return new Fragment(event, 0, write(event).lengthBytes());
  }

  /** Returns the parts of the unflushed writes that a device keeps in a crash, in order. */
  List<Fragment> kept(CrashState state) {
    Map<Integer, List<Fragment>> dropped =
        state.dropped().stream().collect(Collectors.groupingBy(Fragment::event));
    List<Fragment> kept = new ArrayList<>();
    for (int event : writes(state.from(), state.cut())) {
      int from = 0;
      for (Fragment gap : dropped.getOrDefault(event, List.of())) {
        if (gap.from() > from) {
          kept.add(new Fragment(event, from, gap.from()));
        }
        from = gap.to();
      }
      if (from < write(event).lengthBytes()) {
        kept.add(new Fragment(event, from, write(event).lengthBytes()));
      }
    }
    return kept;
  }

  /** Returns a trace with only what a crash depends on: the events {@code from} to {@code cut}. */
  BlockTrace part(int from, int cut) {
    List<DeviceEvent> part = coveringAtMost(0, events.subList(from, cut));
    part.add(new DeviceEvent.Cut(atNs(cut)));
    return new BlockTrace(new TracePlayer(this).medium(from), part);
  }

  /**
   * Returns the same run on a device that completes flushes without effect from event {@code from}
   * on.
   */
  BlockTrace lyingFrom(int from) {
    return new BlockTrace(base, coveringAtMost(from, events));
  }

  /** Returns a modifiable copy in which no flush covers more than {@code max} events. */
  private static List<DeviceEvent> coveringAtMost(int max, List<DeviceEvent> events) {
    List<DeviceEvent> copy = new ArrayList<>(events);
    copy.replaceAll(event ->
        event instanceof DeviceEvent.Flush flush
            ? new DeviceEvent.Flush(flush.atNs(), Math.min(flush.covered(), max))
            : event);
    return copy;
  }
}
