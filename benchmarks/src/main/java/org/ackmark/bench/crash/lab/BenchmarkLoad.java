package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.ackmark.bench.measure.ClosedLoop;
import org.ackmark.bench.measure.CommitTarget;
import org.ackmark.bench.measure.Load;
import org.ackmark.bench.measure.WriterGroup;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Wal;

/**
 * Drives a bare log with the load generators of the benchmarks. It stands between them and the log,
 * replaces their records by {@link NumberedRecord}s, and reports each acknowledgement. It holds no
 * lock while it calls the log, so appends overlap. Single use.
 */
public final class BenchmarkLoad implements CommitTarget {
  private static final int NO_WAIT_IN = 16; // records
  private static final int PAUSE_IN = 150;
  private static final long PAUSE_NS = 3_000_000;
  private static final long MAX_BEHIND_NS =
      1_000_000; // the pace does not catch up on a longer delay

  /**
   * The writers of a log.
   *
   * @param threads how they wait. If null, all kinds share the log, some records are never awaited,
   *     and all writers pause now and then
   * @param paceNs shortest average time between two appends; 0 for none
   * @param records they stop after about this many
   * @param slowRecords so many of the last ones are written slowly, so that a late crash still
   *     finds the log at work
   */
  public record Writers(
      ThreadKind threads, int count, long paceNs, long records, long slowRecords) {
    public Writers(ThreadKind threads, int count, long paceNs, long records) {
      this(threads, count, paceNs, records, 0);
    }

    public Writers {
      if (count < 1 || paceNs < 0 || records < 1) {
        throw new IllegalArgumentException(
            "count=%s paceNs=%s records=%s".formatted(count, paceNs, records));
      }
    }
  }

  private record Appended(long token, long begunNs) {}

  /** A token before which the log holds no record with a number above {@code lastNumber}. */
  private record Mark(long token, long lastNumber) {}

  private final Wal log;
  private final RecordScript script;
  private final Writers writers;
  private final Consumer<Commit> commits;
  private final WriterGroup group = new WriterGroup(1, /* poolsValues= */ false);
  private final Map<Long, Appended> appended = new ConcurrentHashMap<>(); // until they are awaited
  private final LongAccumulator acknowledged = new LongAccumulator(Math::max, 0);
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicLong dueNs = new AtomicLong(System.nanoTime());
  private final NavigableSet<Long> appending = new TreeSet<>(); // guarded by this, as is all below
  private long lastNumber;
  private long begun;
  private Mark mark; // of the next removal; null until the next append

  /**
   * Creates a load that continues after the script's last resumption.
   *
   * @param commits is called on any thread, perhaps with locks of the log
   */
  public BenchmarkLoad(Wal log, RecordScript script, Writers writers, Consumer<Commit> commits) {
    this.log = log;
    this.script = script;
    this.writers = writers;
    this.commits = commits;
    this.lastNumber = script.resumptions().isEmpty() ? 0 : script.resumptions().getLast();
  }

  /** Blocks until all records are acknowledged. Throws as soon as the log fails. */
  public void write() throws IOException, InterruptedException {
    List<ThreadKind> kinds = isMixed() ? List.of(ThreadKind.values()) : List.of(writers.threads);
    List<Load> loads =
        kinds.stream()
            .map(kind ->
                ClosedLoop.committing(kind, Math.ceilDiv(writers.count, kinds.size()), this, group))
            .toList();
    group.setOpen(true);
    try {
      // Callbacks first: their first appends run on this thread, which the others could starve.
      for (Load load : loads.reversed()) {
        load.start(0);
      }
      while (group.isOpen()) {
        Thread.sleep(1);
        removeOldRecords();
      }
    } finally {
      group.setOpen(false);
    }
    group.throwIfFailed();
    for (Load load : loads) {
      load.drain();
    }
    group.throwIfFailed();
  }

  private void removeOldRecords() throws IOException {
    Mark due;
    synchronized (this) {
      if (mark == null || acknowledged.get() < mark.lastNumber + script.keptRecords()) {
        return;
      }
      due = mark;
      mark = null;
    }
    log.truncateBefore(due.token);
  }

  private boolean isMixed() {
    return writers.threads == null;
  }

  private boolean onceIn(int records) {
    return isMixed() && ThreadLocalRandom.current().nextInt(records) == 0;
  }

  @Override
  public long append(ByteBuffer replaced) throws IOException {
    keepPace();
    inFlight.incrementAndGet();
    if (onceIn(NO_WAIT_IN)) {
      appended.remove(appendNext());
    }
    return appendNext();
  }

  private void keepPace() {
    long stepNs = onceIn(PAUSE_IN) || isNearItsEnd() ? PAUSE_NS : writers.paceNs;
    long untilNs =
        dueNs.updateAndGet(last -> Math.max(last, System.nanoTime() - MAX_BEHIND_NS) + stepNs);
    LockSupport.parkNanos(untilNs - System.nanoTime()); // returns at once if the time has passed
  }

  private synchronized boolean isNearItsEnd() {
    return writers.slowRecords > Math.max(0, writers.records - begun);
  }

  private long appendNext() throws IOException {
    NumberedRecord record = begin();
    ByteBuffer bytes = record.encode(script, script.generation(record.number()));
    long begunNs = System.nanoTime();
    long token = log.append(bytes);
    appended.put(record.number(), new Appended(token, begunNs));
    synchronized (this) { // not after a failure: the record may be missing then
      appending.remove(record.number());
      if (mark == null && script.keptRecords() > 0) {
        mark = new Mark(token, lastNumber);
      }
    }
    return record.number();
  }

  private synchronized NumberedRecord begin() {
    if (++begun >= writers.records) {
      group.setOpen(false);
    }
    appending.add(++lastNumber);
    return new NumberedRecord(lastNumber, appending.first() - 1);
  }

  @Override
  public void commit(long number) throws IOException, InterruptedException {
    Appended record = appended.remove(number);
    log.commit(record.token);
    report(number, record, /* callback= */ false);
  }

  @Override
  public void commit(long number, AckListener listener) throws IOException {
    Appended record = appended.remove(number);
    boolean brief = listener instanceof AckListener.Brief;
    AtomicReference<Thread> caller = new AtomicReference<>(Thread.currentThread());
    AckListener reporting =
        (_, failure) -> {
          if (failure == null) {
            report(number, record, /* callback= */ true);
          }
          if (!brief && Thread.currentThread().equals(caller.get())) {
            // The listener commits again, so a log that always answers at once would overflow the
            // stack.
            Thread.startVirtualThread(() -> listener.completed(number, failure));
          } else {
            listener.completed(number, failure);
          }
        };
    log.commit(record.token, brief ? (AckListener.Brief) reporting::completed : reporting);
    caller.set(null);
  }

  private void report(long number, Appended record, boolean callback) {
    commits.accept(
        new Commit(
            number, record.begunNs, System.nanoTime(), callback, inFlight.getAndDecrement()));
    acknowledged.accumulate(number);
  }

  @Override
  public boolean acknowledgesConcurrently() {
    return true;
  }
}
