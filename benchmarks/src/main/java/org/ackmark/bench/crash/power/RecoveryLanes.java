package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ackmark.bench.crash.driver.Confirmation;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.lab.Parallelism;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tasks;

/**
 * Recovers post-crash disk images in parallel on a pool of {@link RecoveryLane} devices. One more
 * lane mounts them where the runs were recorded, and is never used beside another. Not thread-safe.
 */
final class RecoveryLanes implements AutoCloseable {

  private final List<RecoveryLane> lanes = new ArrayList<>();
  private final ExecutorService threads;
  private final Path pathOfRuns;

  /** Creates lanes that mount in new directories in {@code folder}. */
  RecoveryLanes(TestedFileSystem testedFs, Path folder) throws IOException {
    int count = Parallelism.withDisks(0); // a lane takes no memory until it is used
    threads = Executors.newFixedThreadPool(count);
    pathOfRuns = Recorder.mountPoint(folder);
    try {
      lanes.add(new RecoveryLane(testedFs, pathOfRuns));
      for (int i = 0; i < count; i++) {
        lanes.add(
            new RecoveryLane(testedFs, folder.resolve("lane-" + testedFs.type().text() + "-" + i)));
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Receives the verdict on each state, on any thread. */
  @FunctionalInterface
  interface Listener {
    void judged(StateSelection.Chosen chosen, StateVerdict verdict, RecoveryLane lane)
        throws IOException;
  }

  /** Returns and forgets a file that a log has left open after a sound recovery. */
  Optional<String> takeLeakedFile() {
    return lanes.stream()
        .map(lane -> lane.leakedFile.getAndSet(null))
        .filter(Objects::nonNull)
        .min(String::compareTo);
  }

  /** Returns the lane at the path of the runs, none of which may be in progress. */
  RecoveryLane first() {
    return lanes.getFirst();
  }

  /** Recovers states of a run in the order of their cuts, until {@code enough} returns true. */
  void judge(
      CrashableRun run,
      List<StateSelection.Chosen> states,
      BooleanSupplier enough,
      Listener listener)
      throws IOException, InterruptedException {
    Supplier<Built> queue = inOrder(new TracePlayer(run.trace()), states.iterator());
    AtomicReference<SmallDiskException> small = new AtomicReference<>();
    Optional<Confirmation> confirmation = run.confirming();
    Queue<Judged> doubtful = new ConcurrentLinkedQueue<>();
    do {
      boolean alone = confirmation.filter(Confirmation::isAloneRequired).isPresent();
      doubtful.clear();
      List<Future<Void>> working = new ArrayList<>();
      for (RecoveryLane lane : alone ? List.of(first()) : fitting(run)) {
        Listener unlessDoubtful =
            (chosen, verdict, _) -> {
              if (confirmation.isPresent()
                  && isDoubtful(confirmation.get(), chosen.state(), verdict, alone)) {
                doubtful.add(new Judged(chosen, verdict));
              } else {
                listener.judged(chosen, verdict, lane);
              }
            };
        Supplier<Built> wanted =
            () -> !doubtful.isEmpty() || enough.getAsBoolean() ? null : queue.get();
        working.add(Tasks.start(threads, () -> work(lane, run, wanted, unlessDoubtful, small)));
      }
      Tasks.results(working);
      for (Judged each : doubtful) {
        confirm(run, each, alone, listener);
      }
    } while (!doubtful.isEmpty() && confirmation.flatMap(Confirmation::gap).isEmpty());
    if (small.get() != null) {
      throw small.get();
    }
  }

  private List<RecoveryLane> fitting(CrashableRun run) {
    long laneBytes = neededBytes(run.trace());
    // A log is recovered in this JVM, and may read all its files into the heap.
    long inHeap = run.isLarge() ? Runtime.getRuntime().maxMemory() / 2 / laneBytes : Long.MAX_VALUE;
    int fitting = Math.clamp(inHeap, 1, Parallelism.withDisks(laneBytes));
    return lanes.stream().skip(1).limit(fitting).toList();
  }

  private static void work(
      RecoveryLane lane,
      CrashableRun run,
      Supplier<Built> queue,
      Listener listener,
      AtomicReference<SmallDiskException> small)
      throws IOException {
    for (Built next = queue.get();
        next != null && !Thread.currentThread().isInterrupted();
        next = queue.get()) {
      try {
        Optional<StateVerdict> verdict = lane.judge(run, next.chosen().state(), next.image());
        if (verdict.isPresent()) {
          listener.judged(next.chosen(), verdict.get(), lane);
        }
      } catch (SmallDiskException e) {
        small.set(e); // other states may still show a loss
      }
    }
  }

  private boolean isDoubtful(
      Confirmation confirmation, CrashState state, StateVerdict verdict, boolean alone) {
    // A program that has stored its path may begin anew there, and pass.
    if (!alone && Files.exists(pathOfRuns)) {
      confirmation.requireAlone("uses an absolute path that the program has stored");
      return true;
    }
    return confirmation.isDue(verdict, state.crashClass());
  }

  private void confirm(CrashableRun run, Judged judged, boolean wasAlone, Listener listener)
      throws IOException {
    DirectoryTrees.delete(pathOfRuns);
    Optional<StateVerdict> verdict =
        confirmed(run, judged.chosen().state(), judged.verdict(), wasAlone);
    if (verdict.isPresent()) {
      listener.judged(judged.chosen(), verdict.get(), first());
    }
  }

  /** Returns the verdict that counts; empty if the program's check is unreliable. */
  Optional<StateVerdict> confirmed(
      CrashableRun run, CrashState state, StateVerdict verdict, boolean wasAlone)
      throws IOException {
    Optional<Confirmation> confirmation = run.confirming();
    if (confirmation.isEmpty()) {
      return Optional.of(verdict);
    }
    TracePlayer player = new TracePlayer(run.trace());
    return confirmation
        .get()
        .confirm(
            verdict,
            state.crashClass(),
            wasAlone,
            () -> first().judge(run, state, player.image(state)).orElse(verdict));
  }

  /** Estimates a lane's memory: the state, and as much as the run wrote, for its recovery. */
  private static long neededBytes(BlockTrace trace) {
    long written = trace.writtenBytes(0, trace.events().size());
    return Math.min(trace.base().sizeBytes(), trace.sizeBytes() + written);
  }

  private record Judged(StateSelection.Chosen chosen, StateVerdict verdict) {}

  private record Built(StateSelection.Chosen chosen, PagedImage image) {}

  /** Builds the states in order, which is cheap. Supplies null after the last. */
  private static Supplier<Built> inOrder(
      TracePlayer player, Iterator<StateSelection.Chosen> states) {
    return () -> {
      synchronized (player) {
        if (!states.hasNext()) {
          return null;
        }
        StateSelection.Chosen chosen = states.next();
        return new Built(chosen, player.image(chosen.state()));
      }
    };
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    threads.close();
    Closing.all("a test disk", lanes);
  }
}
