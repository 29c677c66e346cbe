package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** N replicas in this process, each on a port of the loopback and in a directory of its own. */
final class Replicas implements AutoCloseable {
  /** Small, with timeouts long enough for a machine that does other things too. */
  static final RatisOptions SMALL =
      RatisOptions.DEFAULTS
          .withLog(RatisStore.MAX_RECORD_BYTES, 1_000_000)
          .withElection(Duration.ofMillis(400));

  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The common pool has too few threads for replicas that all wait. */
  private static final Executor OWN_THREAD = task -> Thread.ofPlatform().start(task);

  private static final AtomicInteger NAMES = new AtomicInteger();

  private final Path directory;
  private final RatisOptions options;
  private final RatisGroup group;
  private final RatisReplica[] replicas; // null where one is down

  private Replicas(Path directory, int n, RatisOptions options) throws IOException {
    this.directory = directory;
    this.options = options;
    this.group = RatisGroup.onThisMachine("test-" + NAMES.incrementAndGet(), n);
    this.replicas = new RatisReplica[n];
  }

  /** Starts them. */
  static Replicas start(Path directory, int n, RatisOptions options) throws IOException {
    Replicas all = new Replicas(directory, n, options);
    for (int i = 0; i < n; i++) {
      all.open(i);
    }
    return all;
  }

  RatisGroup group() {
    return group;
  }

  Path directory(int index) {
    return directory.resolve("r" + index);
  }

  void open(int index) throws IOException {
    replicas[index] = RatisReplica.open(group, index, directory(index), options);
  }

  /** Ends one without notifying the others. */
  void stop(int index) throws IOException {
    replicas[index].close();
    replicas[index] = null;
  }

  RatisReplica get(int index) {
    return replicas[index];
  }

  List<RatisReplica> up() {
    return Arrays.stream(replicas).filter(Objects::nonNull).toList();
  }

  /**
   * Waits for one that leads, and until all have written an entry. Ratis drops queued entries when
   * it closes, and ignores the vote of a replica with an empty log, so one that is stopped earlier
   * can't help to elect the next leader.
   */
  int leader() {
    AtomicInteger found = new AtomicInteger(); // a second check may fall into the next election
    try {
      await(
          "a leader",
          () -> {
            found.set(leading().findAny().orElse(-1));
            return found.get() >= 0
                && up().stream().allMatch(it -> it.division().getRaftLog().getFlushIndex() >= 0);
          });
    } catch (AssertionError e) { // the tests turn off Ratis' own log
      String roles = up().stream().map(each -> each.division().toString()).toList().toString();
      throw new AssertionError(
          roles + Arrays.toString(ManagementFactory.getThreadMXBean().dumpAllThreads(true, true)),
          e);
    }
    return found.get();
  }

  private IntStream leading() {
    return IntStream.range(0, replicas.length)
        .filter(i -> replicas[i] != null && replicas[i].leads());
  }

  static void await(String what, BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadlineNs) {
        throw new AssertionError("waited a minute in vain for " + what);
      }
      try {
        Thread.sleep(10);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  RatisStore store() {
    return new RatisStore(group, RatisReads.LINEARIZABLE, TIMEOUT);
  }

  RatisStore store(RatisReads reads, Duration timeout) {
    return new RatisStore(group, reads, timeout);
  }

  @Override
  public void close() {
    stopAll();
  }

  /** Ends all that are up, at once: each takes a second to. */
  void stopAll() {
    IntStream.range(0, replicas.length)
        .filter(i -> replicas[i] != null)
        .mapToObj(i -> CompletableFuture.runAsync(() -> stopUnchecked(i), OWN_THREAD))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void stopUnchecked(int index) {
    try {
      stop(index);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
