package org.ackmark.bench.trace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.stats.Bisection;

/**
 * Reads the per-CPU ring buffers of a tracefs instance and merges their events in timestamp order.
 * Never waits for events, and keeps no files open. Not thread-safe.
 */
final class CpuBuffers {
  private static final int MAX_PAGE_BYTES = 1 << 16;
  private static final Pattern ENTRIES = Pattern.compile("(?m)^entries: (\\d+)");
  private static final Pattern LOST =
      Pattern.compile("(?m)^(?:overrun|commit overrun|dropped events): (\\d+)");

  private final List<Path> cpus;
  private final PageDecoder decoder;
  private final byte[] page = new byte[MAX_PAGE_BYTES];
  private final List<TraceEvent> held = new ArrayList<>();
  private final int maxHeld;
  private long dropped;

  /**
   * Reads the given directories of {@code per_cpu}, and drops what exceeds {@code maxHeld} events.
   */
  CpuBuffers(List<Path> cpus, PageDecoder decoder, int maxHeld) {
    this.maxHeld = maxHeld;
    this.cpus = cpus;
    this.decoder = decoder;
  }

  /**
   * Removes and returns the events before a time that has passed, oldest first. Later ones are held
   * back, because a buffer that was read earlier may since have got the events that caused them.
   */
  List<TraceEvent> takeBefore(long ns) throws IOException {
    for (Path cpu : cpus) {
      read(cpu);
    }
    held.sort(Comparator.comparingLong(TraceEvent::ns));
    int count = Bisection.first(0, held.size(), i -> held.get(i).ns() >= ns);
    List<TraceEvent> taken = List.copyOf(held.subList(0, count));
    held.subList(0, count).clear();
    return taken;
  }

  /** Reads as many events as the buffer says it has, since a read of an empty one would block. */
  private void read(Path cpu) throws IOException {
    long left = sum(ENTRIES, cpu);
    if (left == 0) {
      return;
    }
    try (InputStream pipe = new FileInputStream(cpu.resolve("trace_pipe_raw").toFile())) {
      while (left > 0 && pipe.read(page) > 0) {
        List<TraceEvent> events = decoder.decode(page);
        if (held.size() < maxHeld) {
          held.addAll(events);
        } else {
          dropped += events.size();
        }
        left -= events.size();
      }
    }
  }

  /**
   * Returns how many events have found their buffer, or this reader, full since the instance was
   * created.
   */
  long lostEvents() throws IOException {
    long lost = dropped;
    for (Path cpu : cpus) {
      lost += sum(LOST, cpu);
    }
    return lost;
  }

  private long sum(Pattern counters, Path cpu) throws IOException {
    try (InputStream stats = new FileInputStream(cpu.resolve("stats").toFile())) {
      int length = Math.max(0, stats.read(page)); // a second read would see other numbers
      Matcher found = counters.matcher(new String(page, 0, length, US_ASCII));
      return found.results().mapToLong(counter -> Long.parseLong(counter.group(1))).sum();
    }
  }
}
