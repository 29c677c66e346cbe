package org.ackmark.bench.crash.power;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.RecordScript;

/**
 * Scans a block I/O trace for records that a log acknowledged before they were fully durable. The
 * scan does not mount the file system. Instead, it takes unique eight-byte samples from each record
 * and searches the written blocks for them. If a sample was flushed only after its record was
 * acknowledged, the test simulates a crash just before that flush to expose the bug. Not
 * thread-safe; single use.
 */
final class EarlyAcknowledgement {
  /**
   * Distance of the searched parts: at least one in each page of a record, and one near its end.
   */
  private static final int BETWEEN_PARTS_BYTES = 2048;

  private static final int PART_BYTES = Long.BYTES; // records are aligned to it
  private static final long AMBIGUOUS = -1;
  private static final int MAX_STATES = 8;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final RecordedRun run;
  private final BlockTrace trace;
  private final Map<Long, Long> parts = new HashMap<>(); // LSNs of the parts not yet written
  private final List<Written> pending = new ArrayList<>();

  private record Written(int event, long lsn) {}

  private EarlyAcknowledgement(RecordedRun run) {
    this.run = run;
    this.trace = run.trace();
  }

  /** Returns a few crashes that may reveal a loss, in order; none for a log that always waits. */
  static List<CrashState> states(RecordedRun run) {
    return new EarlyAcknowledgement(run).states();
  }

  private List<CrashState> states() {
    long last = run.acks().ackedLsn(trace.atNs(trace.events().size() - 1));
    for (long lsn = 1 + run.acks().servedLsn(trace.atNs(0)); lsn <= last; lsn++) {
      addParts(run.acks().script(), lsn);
    }
    List<CrashState> states = new ArrayList<>();
    for (int i = 0; i < trace.events().size() && states.size() < MAX_STATES; i++) {
      DeviceEvent event = trace.events().get(i);
      if (event instanceof DeviceEvent.Write write) {
        find(write.content(), i);
      } else if (isHasty(event.atNs(), event instanceof DeviceEvent.Flush f ? f.covered() : i)) {
        states.add(new FlushEpoch(trace, i).dropped());
      }
    }
    return states;
  }

  private void addParts(RecordScript script, long lsn) {
    ByteBuffer record = script.record(lsn).order(ByteOrder.LITTLE_ENDIAN);
    int start = record.position();
    int end = record.remaining() / PART_BYTES * PART_BYTES - PART_BYTES;
    for (int at = end; at > 0; at -= BETWEEN_PARTS_BYTES) {
      parts.merge(record.getLong(start + at), lsn, (one, other) -> AMBIGUOUS);
    }
  }

  private void find(byte[] content, int event) {
    for (int at = 0; at < content.length; at += PART_BYTES) {
      long part = (long) LONG.get(content, at);
      Long lsn = part == 0 ? null : parts.remove(part);
      if (lsn != null && lsn != AMBIGUOUS) {
        pending.add(new Written(event, lsn));
      }
    }
  }

  /**
   * Returns whether a record was acknowledged before the flush (or the cut) that covers a part of
   * it, or although a part was never written. Such a part is still in the page cache, and may never
   * leave it.
   */
  private boolean isHasty(long atNs, int covered) {
    long ackedLsn = run.acks().ackedLsn(atNs);
    boolean hasty = pending.stream().anyMatch(w -> w.event < covered && w.lsn <= ackedLsn);
    pending.removeIf(written -> written.event < covered);
    boolean unwritten = parts.values().removeIf(lsn -> lsn != AMBIGUOUS && lsn <= ackedLsn);
    return hasty || unwritten;
  }
}
