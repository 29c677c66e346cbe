package org.ackmark.bench.crash.power;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;

/**
 * Scans a block I/O trace for records that a log acknowledged before they were durable, so that one
 * early acknowledgement among thousands is found. It takes unique samples of eight bytes from each
 * record, and searches the written blocks for them. It only proposes crashes: the log's recovery
 * decides. Not thread-safe; single use.
 */
final class EarlyAcknowledgement {
  /**
   * Distance of the searched parts: at least one in each page of a record, and one near its end.
   */
  private static final int BETWEEN_PARTS_BYTES = NumberedRecord.UNIQUE_EVERY_BYTES;

  private static final int MAX_STATES =
      5; // for parts that came late, and as many for those that never did
  private static final int NEVER = Integer.MAX_VALUE;
  private static final int FILTER_MASK = (1 << 23) - 1;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final BlockTrace trace;
  private final RecordScript script;
  private final List<Part> parts = new ArrayList<>();
  private final Map<Long, Part> bySample = new HashMap<>();
  private final BitSet filter = new BitSet(FILTER_MASK + 1); // spares most lookups

  private static final class Part {
    final int cut; // the first flush to end after its acknowledgement
    int written = NEVER; // the first event that holds it
    boolean ambiguous;

    Part(int cut) {
      this.cut = cut;
    }
  }

  private EarlyAcknowledgement(RecordedRun run) {
    this.trace = run.trace();
    this.script = run.acks().script();
  }

  /**
   * Returns a few crashes that may reveal a loss, in order; usually none for a log that always
   * waits.
   */
  static List<CrashState> states(RecordedRun run) {
    return new EarlyAcknowledgement(run).states(run.acks());
  }

  /**
   * Returns crashes after the commits that waited for the fewest flushes. A log may sync a record,
   * but now and then not the pointer or index that leads to it, which the record's bytes can't
   * show.
   */
  static List<CrashState> afterFewestFlushes(RecordedRun run) {
    BlockTrace trace = run.trace();
    long endNs = trace.events().getLast().atNs();
    return run.acks().commits().stream()
        .filter(commit -> endNs - commit.ackedNs() >= 0)
        .sorted(Comparator.comparingInt(commit -> flushesDuring(trace, commit)))
        .map(commit -> nextFlush(trace, commit))
        .distinct()
        .limit(MAX_STATES)
        .map(cut -> new FlushEpoch(trace, cut).dropped())
        .toList();
  }

  private static int flushesDuring(BlockTrace trace, Commit commit) {
    int from = trace.firstAfter(commit.begunNs());
    int to = trace.firstAfter(commit.ackedNs());
    return to - from - trace.writes(from, to).size();
  }

  /** Returns the first flush to end after an acknowledgement, or else the end of the trace. */
  private static int nextFlush(BlockTrace trace, Commit commit) {
    int cut = trace.firstAfter(commit.ackedNs());
    while (trace.events().get(cut) instanceof DeviceEvent.Write) {
      cut++;
    }
    return cut;
  }

  private List<CrashState> states(AcknowledgementTimes acks) {
    long lastLsn = acks.servedLsn(trace.atNs(0));
    for (Commit commit : acks.commits()) {
      int cut = nextFlush(trace, commit);
      if (trace.atNs(cut) - commit.ackedNs() >= 0) {
        for (long lsn = script.numbered() ? commit.lsn() : lastLsn + 1;
            lsn <= commit.lsn();
            lsn++) {
          addParts(lsn, cut);
        }
        lastLsn = Math.max(lastLsn, commit.lsn());
      }
    }
    trace.writes(0, trace.events().size()).forEach(this::find);
    // A part that never came may be in the page cache, or only hidden by the log's format.
    return Stream.concat(cuts(part -> part.written != NEVER), cuts(part -> part.written == NEVER))
        .distinct()
        .sorted()
        .map(cut -> new FlushEpoch(trace, cut).dropped())
        .toList();
  }

  private Stream<Integer> cuts(Predicate<Part> wanted) {
    List<Integer> all =
        parts.stream()
            .filter(part -> !part.ambiguous && part.written >= trace.durable(part.cut))
            .filter(wanted)
            .map(part -> part.cut)
            .distinct()
            .sorted()
            .toList();
    return StateSelection.spread(MAX_STATES, all).stream();
  }

  /**
   * Ackmark aligns records. In another format a boundary may split a sample, but not two
   * neighbours.
   */
  private void addParts(long lsn, int cut) {
    ByteBuffer record = script.record(lsn).slice().order(ByteOrder.LITTLE_ENDIAN);
    int first = Long.BYTES + (script.numbered() ? NumberedRecord.HEADER_BYTES : 0);
    int end = script.numbered() ? record.limit() : record.limit() / Long.BYTES * Long.BYTES;
    for (int at = end - Long.BYTES; at >= first; at -= BETWEEN_PARTS_BYTES) {
      Part part = new Part(cut);
      parts.add(part);
      add(record.getLong(at), part);
      if (script.numbered()) {
        add(record.getLong(at - Long.BYTES), part);
      }
    }
  }

  private void add(long sample, Part part) {
    Part other = bySample.put(sample, part);
    if (other != null) {
      other.ambiguous = true;
      part.ambiguous = true;
    }
    filter.set((int) sample & FILTER_MASK);
  }

  private void find(int event) {
    byte[] content = trace.write(event).content();
    int step = script.numbered() ? 1 : Long.BYTES;
    for (int at = 0; at + Long.BYTES <= content.length; at += step) {
      long sample = (long) LONG.get(content, at);
      Part part =
          sample != 0 && filter.get((int) sample & FILTER_MASK) ? bySample.get(sample) : null;
      if (part != null) {
        part.written = Math.min(part.written, event);
      }
    }
  }
}
