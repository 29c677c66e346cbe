package org.ackmark.wal.schedules;

import static org.ackmark.wal.schedules.Ledger.require;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.schedules.Ledger.Entry;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * A log goes through some rounds, and is then closed, perhaps on a failing disk and while others
 * call. In a round a few threads make one or two calls each. All must return, and all listeners be
 * called, before the next round begins: no later commit rescues one that was forgotten.
 */
final class LogScenario implements Scenario {
  private static final int ROUNDS = 24;

  /** The more threads call, the likelier one of them makes up for a wake-up that was lost. */
  private static final int[] CALLERS = {2, 2, 2, 3, 3, 4};

  private static final long[] DELAYS_NS = {1_000_000, WalOptions.AUTO_DELAY, 0, 0, 0, 0};

  /** Every variant with a file; those with more threads or steps of their own more often. */
  private static final List<Variant> VARIANTS = variants();

  private final SplittableRandom random;
  private final WalOptions options;
  private final StringBuilder story = new StringBuilder();
  private final CallerPool pool = new CallerPool();
  private final List<Thread> interrupted = new ArrayList<>();
  private Thread lastStarted; // in this round
  private SimDisk sim;
  private WatchedDisk disk;
  private Wal log;
  private Ledger ledger;
  private Callers callers;
  private boolean closedWhole;

  LogScenario(SplittableRandom random) {
    this.random = random;
    this.options = options(random);
  }

  private static List<Variant> variants() {
    List<Variant> variants = new ArrayList<>(List.of(Variant.values()));
    variants.remove(Variant.MEMORY);
    for (int i = 0; i < 4; i++) {
      variants.addAll(List.of(Variant.GROUP, Variant.GROUP_DIRECT));
    }
    variants.addAll(List.of(Variant.GROUP, Variant.ASYNC, Variant.DSYNC, Variant.DSYNC));
    return variants;
  }

  static WalOptions options(SplittableRandom random) {
    Variant variant = VARIANTS.get(random.nextInt(VARIANTS.size()));
    int spares = random.nextInt(3);
    boolean prepared = variant == Variant.GROUP && spares == 1;
    return WalOptions.of(variant)
        .withSegmentBytes(variant.fileMethod().direct() ? 24 << 10 : 16 << 10)
        .withPreallocation(prepared ? Preallocation.PREPARED : Preallocation.RECYCLED, spares)
        .withBufferBytes(16 << 10)
        .withGroup(4 << 10 << random.nextInt(3), DELAYS_NS[random.nextInt(DELAYS_NS.length)], 1)
        .withGroupsInFlight(1 + random.nextInt(3))
        .withInterval(4_000_000, 10_000_000, 8 << 10)
        .withIdleMarkNs(random.nextInt(4) == 0 ? 3_000_000 : 100_000_000);
  }

  @Override
  public void run() throws Exception {
    sim = new SimDisk("sim");
    disk = new WatchedDisk(sim);
    log = Wal.open(disk, options);
    ledger = new Ledger(log, options, disk);
    callers = new Callers(log, ledger, random);
    Level followed = random.nextBoolean() ? Level.SYNCED : Level.WRITTEN;
    Thread follower = random.nextInt(4) == 0 ? callers.startFollower(followed, disk) : null;
    for (int i = random.nextInt(ROUNDS); i > 0; i--) {
      if (random.nextInt(8) == 0) {
        startCut();
      } else {
        startCalls();
      }
      endRound();
      callers.awaitFollower(followed == Level.SYNCED ? log.durableLsn() : log.writtenLsn());
    }
    end();
    pool.close();
    if (follower != null) {
      follower.join();
    }
    openAgain();
  }

  private void start(String name, Threads.Work work) {
    story.append(' ').append(name);
    lastStarted =
        pool.add(() -> {
          try {
            work.run();
          } catch (IOException e) {
            callers.excuse(e);
          } catch (InterruptedException e) {
            require(interrupted.contains(Thread.currentThread()), "not interrupted");
          }
        });
  }

  private void endRound() {
    pool.runRound();
    lastStarted = null;
    callers.awaitListeners();
    story.append(';');
  }

  private void startCalls() throws IOException {
    Entry shared = callers.mayFail || random.nextInt(4) == 0 ? ledger.newest() : callers.append();
    for (int i = CALLERS[random.nextInt(CALLERS.length)]; i > 0; i--) {
      startCall(shared, callers.level());
    }
  }

  private void startCall(Entry shared, Level level) {
    boolean brief = random.nextInt(3) == 0;
    boolean unknown = shared == null || callers.mayFail;
    switch (random.nextInt(unknown ? 10 : 0, 30)) {
      case 0, 1, 2, 3, 4, 5 -> start("await-" + level, () -> callers.await(shared, level));
      case 6, 7, 8, 9 ->
          start("listen-" + level, () -> callers.listen(shared, level, brief, () -> {}));
      case 10, 11, 12, 13, 14, 15 ->
          start("commit-" + level, () -> callers.await(callers.append(), level));
      case 16, 17, 18, 19 ->
          start(
              "callback-" + level, () -> callers.listen(callers.append(), level, brief, () -> {}));
      case 20 -> start("commit-twice", this::commitTwice);
      case 21 -> start("chain", () -> callers.chain(3));
      case 22 -> start("blocking-listener", this::commitInListener);
      case 23 -> start("appends", this::appendMany);
      case 24, 25, 26 -> start("clean", () -> callers.clean(log.durableLsn() + 1, false));
      case 27 -> start("replay", () -> callers.replay(brief, false));
      case 28 -> start("watermarks", ledger::requireTrueWatermarks);
      default -> startInterrupt();
    }
  }

  private void commitTwice() throws IOException, InterruptedException {
    callers.await(callers.append(), log.level());
    callers.await(callers.append(), log.level());
  }

  private void commitInListener() throws IOException {
    callers.listen(callers.append(), log.level(), false, this::commitTwice);
  }

  private void appendMany() throws IOException {
    for (int i = 0; i < 6; i++) {
      ledger.append(3000);
    }
  }

  private void startInterrupt() {
    if (lastStarted != null) {
      Thread victim = lastStarted;
      interrupted.add(victim);
      start("interrupt", victim::interrupt);
    }
  }

  /** Nobody may append during a cut, but others wait, listen, read and clean. */
  private void startCut() throws IOException {
    List<Entry> pending = List.of(callers.append(), callers.append());
    boolean skips = random.nextInt(4) == 0;
    long keptLsn = skips ? 0 : pending.getLast().lsn - 1 - random.nextInt(2);
    ledger.cutting(keptLsn);
    for (int i = 1 + random.nextInt(2); i > 0; i--) {
      Entry entry = pending.get(random.nextInt(2));
      Level level = callers.level();
      switch (random.nextInt(6)) {
        case 0, 1 -> start("await-" + level, () -> callers.await(entry, level));
        case 2, 3 -> start("listen-" + level, () -> callers.listen(entry, level, false, () -> {}));
        case 4 -> start("replay", () -> callers.replay(false, true));
        default -> start("clean", () -> callers.clean(Math.min(log.durableLsn(), keptLsn), true));
      }
    }
    start(skips ? "skip" : "cut", () -> cut(skips, keptLsn, pending.getLast().lsn));
  }

  private void cut(boolean skips, long keptLsn, long lastLsn) throws IOException {
    if (skips) {
      ledger.cleaning(lastLsn + 3);
      log.skipTo(lastLsn + 3);
    } else {
      log.truncateAfter(keptLsn);
    }
    ledger.cut(keptLsn);
    require(log.durableLsn() == (skips ? lastLsn + 2 : keptLsn), "the cut is not durable");
  }

  private void end() throws IOException {
    if (random.nextBoolean()) {
      callers.mayFail = true;
      if (random.nextBoolean()) {
        disk.failAfter(random.nextInt(4));
      } else {
        disk.failBesideOthers();
      }
      story.append(" failing");
    }
    if (callers.mayFail && random.nextInt(4) == 0) { // the failure alone must end every wait
      startCalls();
      endRound();
    }
    callers.mayClose = true;
    startCalls();
    if (random.nextInt(6) == 0 && ledger.newest() != null) {
      start("closing-listener", this::closeInListener);
    } else if (!callers.mayFail || random.nextInt(4) == 0) {
      start("close", this::close);
    } else {
      start("commit-and-close", this::commitAndClose);
    }
    endRound();
    close();
  }

  private void commitAndClose() throws IOException, InterruptedException {
    try {
      callers.await(callers.append(), log.level());
    } finally {
      close();
    }
  }

  private void closeInListener() {
    callers.listen(ledger.newest(), Level.RECEIVED, false, this::close);
  }

  private void close() throws IOException {
    try {
      log.close();
      closedWhole = !callers.mayFail;
    } catch (IOException e) {
      require(callers.mayFail, "closing failed: " + e);
    }
    disk.requireUnused();
  }

  private void openAgain() throws IOException {
    try (Wal again = Wal.open(sim.crashLosingAll(CrashClass.POWER), options)) {
      ledger.requireKept(again, closedWhole ? Level.RECEIVED : Level.SYNCED);
    }
  }

  @Override
  public String toString() {
    int lastRounds = story.lastIndexOf(";", story.lastIndexOf(";") - 1) + 1;
    return options.variant().label() + ", in the last rounds:" + story.substring(lastRounds);
  }
}
