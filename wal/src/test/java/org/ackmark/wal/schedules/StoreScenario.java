package org.ackmark.wal.schedules;

import static org.ackmark.wal.schedules.Ledger.require;

import java.io.IOException;
import java.util.SplittableRandom;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/** Threads write to a store and take snapshots; the next opening must hold the same state. */
final class StoreScenario implements Scenario {
  private static final Bytes SHARED = Bytes.utf8("shared");

  private final SplittableRandom random;
  private final WalOptions options;
  private final Threads.Signal signal = new Threads.Signal();
  private LogStore store;
  private int keys;
  private int pending; // stages

  StoreScenario(SplittableRandom random) {
    this.random = random;
    this.options = LogScenario.options(random);
  }

  @Override
  public void run() throws Exception {
    SimDisk disk = new SimDisk("sim");
    StoreOptions snapshots = StoreOptions.MANUAL.withSnapshotEveryRecords(random.nextInt(2) * 3L);
    store = LogStore.open(new WatchedDisk(disk), LogOpener.of(options), snapshots);
    try (CallerPool pool = new CallerPool()) {
      for (int round = 0; round < 4; round++) {
        for (int i = 0; i < 3; i++) {
          pool.add(this::call);
        }
        pool.runRound();
        signal.await(() -> pending == 0);
      }
    }
    Object state = store.scan(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE);
    store.close();
    require(store.housekeepingFailure().isEmpty(), "" + store.housekeepingFailure());
    try (LogStore again =
        LogStore.open(
            disk.crashLosingAll(CrashClass.POWER), LogOpener.of(options), StoreOptions.MANUAL)) {
      require(state.equals(again.scan(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE)), "it differs");
    }
  }

  private void call() throws IOException, InterruptedException {
    Bytes key = Bytes.utf8("key" + keys++);
    switch (random.nextInt(7)) {
      case 0, 1 -> store.put(SHARED, key); // the last one must be the same after a replay
      case 2, 3 -> {
        store.put(key, Bytes.of(new byte[3000]));
        require(store.get(key).isPresent(), "written, and not visible");
      }
      case 4, 5 -> putAsync(key);
      default -> store.snapshot();
    }
  }

  private void putAsync(Bytes key) {
    pending++;
    store
        .putAsync(key, key)
        .thenRun(() -> { // a stage that fails or is wrong leaves the round stuck
          if (isVisible(key)) {
            pending--;
          }
          signal.changed();
        });
  }

  private boolean isVisible(Bytes key) {
    try {
      return store.get(key).isPresent();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public String toString() {
    return "store on " + options.variant().label();
  }
}
