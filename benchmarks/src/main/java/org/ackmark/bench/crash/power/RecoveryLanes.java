package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.ackmark.bench.crash.killed.SmallDiskException;
import org.ackmark.bench.crash.lab.Parallelism;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.process.Tasks;

/**
 * Recovers post-crash disk images in parallel on a pool of {@link RecoveryLane} devices. Not
 * thread-safe.
 */
final class RecoveryLanes implements AutoCloseable {

  private final List<RecoveryLane> lanes = new ArrayList<>();
  private final ExecutorService threads;

  /** Creates lanes that mount in new directories in {@code folder}. */
  RecoveryLanes(TestedFileSystem testedFs, Path folder) throws IOException {
    int count = Parallelism.withDisks(0); // a lane takes no memory until it is used
    threads = Executors.newFixedThreadPool(count);
    try {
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
    List<Future<Void>> working = new ArrayList<>();
    long laneBytes = neededBytes(run.trace());
    // A log is recovered in this JVM, and may read all its files into the heap.
    long inHeap = run.isLarge() ? Runtime.getRuntime().maxMemory() / 2 / laneBytes : Long.MAX_VALUE;
    int fitting = Math.clamp(inHeap, 1, Parallelism.withDisks(laneBytes));
    for (RecoveryLane lane : lanes.subList(0, Math.min(fitting, lanes.size()))) {
      working.add(
          Tasks.start(
              threads,
              () -> {
                for (Built next = queue.get();
                    next != null
                        && !enough.getAsBoolean()
                        && !Thread.currentThread().isInterrupted();
                    next = queue.get()) {
                  CrashState state = next.chosen().state();
                  try {
                    Optional<StateVerdict> verdict = lane.judge(run, state, next.image());
                    if (verdict.isPresent()) {
                      listener.judged(next.chosen(), verdict.get(), lane);
                    }
                  } catch (SmallDiskException e) {
                    small.set(e); // other states may still show a loss
                  }
                }
              }));
    }
    Tasks.results(working);
    if (small.get() != null) {
      throw small.get();
    }
  }

  /** Estimates a lane's memory: the state, and as much as the run wrote, for its recovery. */
  private static long neededBytes(BlockTrace trace) {
    long written = trace.writtenBytes(0, trace.events().size());
    return Math.min(trace.base().sizeBytes(), trace.sizeBytes() + written);
  }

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
