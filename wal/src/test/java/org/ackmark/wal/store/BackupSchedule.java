package org.ackmark.wal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * One random life of a log or store and its backup, compared with a list of what was written. A
 * replicated log is imitated: each leader has a directory of its own, and the same ID and terms.
 */
final class BackupSchedule {
  private static final int STEPS = 12;

  /** Makes a segment of the backup so large that later updates leave it unread. */
  private static final int LARGE_BYTES = 1_100_000;

  private record Write(int number, int padding, long term) {
    String text() {
      return number + "x".repeat(padding);
    }
  }

  private final Thread thread = Thread.currentThread();
  private final SplittableRandom random;
  private final Map<String, Object> wrongAnswers;
  private final List<String> trace = new ArrayList<>();
  private final boolean ofStore;
  private final boolean replicated;
  private boolean mayBeLarge;

  private List<Write> history = new ArrayList<>();
  private int writes = 1000; // so that the keys sort by number
  private long term = 1;
  private long forgottenLsn = 1; // a replicated log knows no term before it
  private long keptLsn; // where a store's next snapshot puts the low-water mark, at most
  private SimDisk disk = new SimDisk("source");
  private Wal log;
  private LogStore store; // null if the log is open without one
  private SimDisk olderCopy;
  private List<Write> olderHistory;
  private int callsUntilSnapshot;

  private SimDisk backup = new SimDisk("backup");
  private List<Write> reported; // by the last update that returned; null before the first
  private List<Write> held; // at least as much, after an update that failed
  private int durable; // of held: a failed update may leave a label that only the page cache has
  private boolean interrupted; // a later update has left its snapshot
  private boolean wentBack; // since that interruption
  private long backupFirstLsn;
  private long keptFromLsn; // the manual promises the records from here on
  private boolean forgot; // some leader has
  private boolean otherId; // than at that update

  /** {@code wrongAnswers} replace the results of the log's methods with these names. */
  BackupSchedule(long seed, Map<String, Object> wrongAnswers) {
    this.random = new SplittableRandom(seed);
    this.wrongAnswers = wrongAnswers;
    this.ofStore = random.nextBoolean();
    this.replicated = random.nextInt(3) == 0;
    this.mayBeLarge = random.nextInt(50) == 0;
    trace.add((replicated ? "replicated " : "single ") + (ofStore ? "store" : "log"));
  }

  void run() throws Exception {
    run(STEPS, this::step);
  }

  /** The source never goes back, and most updates fail. None may be refused for that. */
  void runForward() throws Exception {
    run(
        2 * STEPS,
        () -> {
          switch (random.nextInt(8)) {
            case 0 -> update();
            case 1, 2 -> {
              restart();
              write();
            }
            case 3, 4 -> failUpdate();
            case 5 -> write();
            default -> {
              failUpdate();
              discard();
            }
          }
        });
  }

  private interface Step {
    void take() throws Exception;
  }

  private void run(int steps, Step step) throws Exception {
    try {
      open(ofStore);
      for (int i = 0; i < steps; i++) {
        step.take();
      }
      update();
    } catch (Exception | AssertionError e) {
      throw new AssertionError(e + " after " + trace, e);
    } finally {
      close();
    }
  }

  private void step() throws Exception {
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> write();
      case 4, 5, 6 -> update();
      case 7, 8 -> failUpdate();
      case 9, 10, 11 -> discard();
      case 12 -> restart();
      case 13, 14 -> {
        if (replicated && random.nextBoolean()) {
          failOver();
        } else if (ofStore) {
          restart();
        } else {
          cut();
        }
      }
      default -> goBack();
    }
  }

  private void open(boolean withStore) throws IOException {
    LogOpener opener = (own, lsn) -> log = wrapped(opener().open(own, lsn));
    StoreOptions options = StoreOptions.MANUAL.withLowWaterMark((_, _) -> keptLsn);
    store = withStore ? LogStore.open(disk, opener, options) : null;
    log = withStore ? log : opener.open(disk, 0);
  }

  private LogOpener opener() {
    return Machine.of(disk, Variant.SYNC).opener();
  }

  private void close() throws IOException {
    if (store != null) {
      store.close();
    }
    log.close();
  }

  private Wal wrapped(Wal own) {
    return (Wal)
        Proxy.newProxyInstance(
            Wal.class.getClassLoader(),
            replicated
                ? new Class<?>[] {Wal.class, Backup.Identified.class}
                : new Class<?>[] {Wal.class},
            (_, method, arguments) -> call(own, method, arguments));
  }

  private Object call(Wal own, Method method, Object[] arguments) throws Throwable {
    maybeSnapshot();
    String name = method.getName();
    if (wrongAnswers.containsKey(name)) {
      return wrongAnswers.get(name);
    } else if (method.getDeclaringClass() == Backup.Identified.class) {
      return new UUID(1, 2);
    } else if (name.equals("originOf") && replicated) {
      long lsn = (long) arguments[0];
      boolean known = lsn >= forgottenLsn && lsn <= history.size();
      return known ? history.get((int) lsn - 1).term() : 0L;
    }
    try {
      return method.invoke(own, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private void maybeSnapshot() {
    if (Thread.currentThread() == thread && callsUntilSnapshot > 0 && --callsUntilSnapshot == 0) {
      try {
        trace.add("meanwhile");
        write();
        discard();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
  }

  private void requireStore() throws IOException {
    if (ofStore && store == null) {
      close();
      open(true);
    }
  }

  private void write() throws Exception {
    requireStore();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      int padding = mayBeLarge ? LARGE_BYTES : random.nextInt(10) == 0 ? 7000 : 0;
      mayBeLarge = false;
      history.add(new Write(++writes, padding, term));
      apply(history.getLast());
    }
    trace.add("write to " + history.size());
  }

  private void apply(Write write) throws Exception {
    if (ofStore) {
      store.put(Bytes.utf8("" + write.number()), Bytes.utf8(write.text()));
    } else {
      log.commit(log.append(UTF_8.encode(write.text())));
    }
  }

  private void discard() throws Exception {
    requireStore();
    boolean backedUp = !ofStore && reported != null && random.nextInt(4) > 0;
    long mostLsn = 1L + Math.min(history.size(), backedUp ? reported.size() : history.size());
    keptLsn = random.nextInt(3) > 0 ? mostLsn : random.nextLong(1, mostLsn + 1);
    trace.add((ofStore ? "snapshot, " : "") + "truncateBefore " + keptLsn);
    if (ofStore) {
      store.snapshot();
    } else {
      log.truncateBefore(keptLsn);
    }
  }

  private void cut() throws Exception {
    int lsn = random.nextInt((int) log.firstLsn() - 1, history.size() + 1);
    trace.add("truncateAfter " + lsn);
    log.truncateAfter(lsn);
    history = new ArrayList<>(history.subList(0, lsn));
    term++;
    write();
  }

  private void restart() throws IOException {
    SimDisk crashed = random.nextBoolean() ? disk.crash(CrashClass.POWER, random.nextLong()) : null;
    close();
    disk = crashed == null ? disk : crashed;
    term++;
    open(ofStore && random.nextBoolean());
    trace.add((crashed == null ? "reopen" : "crash") + (store == null ? " log" : " store"));
  }

  /** The next leader has the same records, but its own snapshot and low-water mark. */
  private void failOver() throws Exception {
    close();
    disk = new SimDisk("leader");
    term++;
    open(ofStore);
    List<Write> all = history;
    int discardsAt = random.nextInt(all.size() + 1);
    trace.add("fail over, at " + discardsAt);
    history = new ArrayList<>();
    for (Write write : all) {
      history.add(write);
      apply(write);
      if (history.size() == discardsAt) {
        discard();
      }
    }
    forgottenLsn = random.nextInt(4) == 0 ? Math.max(1, log.firstLsn() - 1) : 1; // as up to 1.0.0
    forgot |= forgottenLsn > 1;
  }

  /** Copies the source, by a backup or as files; or else replaces it with that copy. */
  private void goBack() throws Exception {
    if (olderCopy == null) {
      boolean restores = !replicated && reported != null && random.nextBoolean();
      trace.add(restores ? "restore" : "copy");
      olderCopy = restores ? Backups.restored(backup) : disk.crash(CrashClass.PROCESS, 0);
      olderHistory = restores ? held : List.copyOf(history);
      write();
    } else {
      trace.add("go back to " + olderHistory.size());
      UUID id = StoredLog.id(disk).orElseThrow();
      close();
      disk = olderCopy;
      history = new ArrayList<>(olderHistory);
      olderCopy = null;
      wentBack = interrupted || (reported != null && BackupLabel.load(backup).updating());
      term++;
      otherId |= !replicated && !StoredLog.id(disk).orElseThrow().equals(id);
      open(ofStore);
      forgottenLsn = Math.min(forgottenLsn, Math.max(1, log.firstLsn() - 1));
    }
  }

  private long callUpdate() throws IOException {
    boolean ofLog = store == null || random.nextBoolean();
    trace.add(ofLog ? "update(log)" : "update(store)");
    callsUntilSnapshot = store != null && random.nextInt(4) == 0 ? random.nextInt(1, 14) : 0;
    Backup.Contents before =
        reported == null ? null : Backup.restore(backup, new SimDisk("before"));
    try {
      return ofLog ? Backup.update(log, backup) : Backup.update(store, backup);
    } finally {
      callsUntilSnapshot = 0;
      boolean keeps = ofLog && before != null && log.firstLsn() <= before.lastLsn() + 1;
      keptFromLsn = keeps ? before.firstLsn() : Long.MAX_VALUE;
    }
  }

  private void update() throws IOException {
    backup.hook(step -> {
      if (step.name().startsWith("snapshot")) {
        maybeSnapshot();
      }
    });
    checkedUpdate();
  }

  private void failUpdate() throws IOException {
    trace.add("failing");
    AtomicInteger left = new AtomicInteger(random.nextInt(1, 45));
    boolean staysFull = random.nextBoolean();
    backup.hook(step -> {
      if (step.kind().changes() && (left.decrementAndGet() == 0 || (staysFull && left.get() < 0))) {
        throw new NoSpaceException("full");
      }
    });
    try {
      checkedUpdate();
    } catch (IOException e) {
      assertTrue(left.get() <= 0, e.toString());
      boolean losesPower = random.nextBoolean();
      backup = backup.crash(losesPower ? CrashClass.POWER : CrashClass.PROCESS, random.nextLong());
      if (reported != null || backup.list().contains(BackupLabel.NAME)) {
        checkFailed(losesPower);
      }
    }
    backup.hook(_ -> {});
  }

  private void checkFailed(boolean lostPower) throws IOException {
    if (backup.list().contains("backup.unfinished")) {
      assertEquals(0, durable, "a finished backup is unfinished again");
      reported = null;
      held = null;
    } else {
      SimDisk restored = new SimDisk("restored");
      Backup.Contents contents = Backup.restore(backup, restored);
      int lsn = (int) contents.lastLsn();
      interrupted = contents.snapshotLsn() > BackupLabel.load(backup).snapshotLsn();
      assertTrue(held == null || lsn >= (lostPower ? durable : held.size()), "it has shrunk");
      held = List.copyOf((held != null && lsn <= held.size() ? held : history).subList(0, lsn));
      reported = reported == null ? held : reported;
      durable = lostPower ? lsn : durable;
      requireHolding(held, restored);
    }
  }

  private void checkedUpdate() throws IOException {
    int acknowledged = history.size();
    long operations = backup.operations();
    backupFirstLsn = reported == null ? log.firstLsn() : backupFirstLsn;
    long lsn;
    try {
      lsn = callUpdate();
    } catch (BackupMismatchException e) {
      boolean reaches = ofStore || log.firstLsn() <= held.size() + 1;
      // An older source can't vouch for what an interrupted update has added.
      boolean unprovable =
          ofStore && (wentBack || (forgot && e.getMessage().contains("no record to compare")));
      assertFalse(beginsWith(held) && reaches && !otherId && !unprovable, "refused: " + e);
      assertEquals(operations, backup.operations(), "changes to a backup that was refused");
      trace.add("refused");
      backup = new SimDisk("backup");
      reported = null;
      held = null;
      durable = 0;
      interrupted = wentBack = false;
      return;
    }
    // A log's backup without a record is a prefix of any history.
    boolean wasEmpty = reported == null || (!ofStore && backupFirstLsn > reported.size());
    assertTrue(wasEmpty || beginsWith(reported), "another history was continued");
    assertTrue(lsn >= acknowledged, "acknowledged records are missing");
    reported = List.copyOf(history.subList(0, (int) lsn));
    held = reported;
    durable = held.size();
    otherId = interrupted = wentBack = false;
    requireHolding(reported, Backups.restored(backup.crashLosingAll(CrashClass.POWER)));
  }

  private boolean beginsWith(List<Write> writes) {
    return writes.size() <= history.size() && history.subList(0, writes.size()).equals(writes);
  }

  private void requireHolding(List<Write> writes, Disk restored) throws IOException {
    List<Bytes> found = new ArrayList<>();
    int skipped = 0;
    if (ofStore) {
      requireRecords(writes, StoredLog.read(restored));
      try (LogStore opened = LogStore.open(restored, opener(), StoreOptions.MANUAL)) {
        opened.scan(Bytes.EMPTY, Bytes.EMPTY, 1000).forEach(entry -> found.add(entry.value()));
      }
    } else {
      try (Wal opened = opener().open(restored, 0)) {
        skipped = (int) opened.firstLsn() - 1;
        assertEquals(backupFirstLsn, opened.firstLsn());
        opened.replay(skipped + 1, (_, record) -> found.add(Bytes.utf8("" + UTF_8.decode(record))));
      }
    }
    List<Bytes> expected = writes.stream().skip(skipped).map(w -> Bytes.utf8(w.text())).toList();
    assertTrue(expected.equals(found), "the restore holds other records");
  }

  /** The state of a store would not show that its history is gone. */
  private void requireRecords(List<Write> writes, StoredLog restored) throws IOException {
    assertTrue(
        restored.firstLsn() <= keptFromLsn,
        "the backup has lost its records from lsn=" + keptFromLsn);
    restored.replay(
        restored.firstLsn(),
        restored.lastLsn(),
        (lsn, record) ->
            assertEquals(
                Bytes.utf8("" + writes.get((int) lsn - 1).number()),
                StoreRecord.decode(lsn, record).changes().getFirst().key()));
  }
}
