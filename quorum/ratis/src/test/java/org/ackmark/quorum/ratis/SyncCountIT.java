package org.ackmark.quorum.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.ackmark.wal.store.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How many syncs a commit costs under each setting: counted by the JDK, and by Ratis where it
 * counts. Whether a setting waits for them: {@link FlushIT}.
 */
class SyncCountIT {
  /** Of one after the other; four times as many of those with others outstanding. */
  private static final int COMMITS = Integer.getInteger("quorum.ratis.commits", 25);

  private static final int OUTSTANDING = 64;

  /** Clusters at once: they mostly wait, for elections and for threads that end. */
  private static final int LANES = 3;

  @TempDir Path directory;

  /** One cluster under load, between two {@linkplain Forces#mark marks}. */
  private record Load(
      RatisOptions options,
      int n,
      int outstanding,
      Path home,
      long from,
      long to,
      long asked,
      long terms) {
    int commits() {
      return outstanding == 1 ? COMMITS : 4 * COMMITS;
    }

    Counted counted(Forces.Recorded forces) {
      List<Forces.Force> own =
          forces.between(from, to).stream().filter(f -> f.file().startsWith(home)).toList();
      long log =
          own.stream().filter(f -> f.file().getFileName().toString().startsWith("log_")).count();
      long headers = own.stream().filter(Forces.Force::ofHeader).count();
      return new Counted(this, log - headers, headers, own.size() - log);
    }
  }

  /** How often entries of its logs were synced, headers of new segments, and other files. */
  private record Counted(Load load, long log, long headers, long other) {
    RatisSync sync() {
      return load.options.sync();
    }

    double perReplica() {
      return (double) log / load.commits() / load.n;
    }

    /** Without those that nobody waits for, which may be late. */
    boolean agrees() {
      return sync() != RatisSync.FORCED || Math.abs(log - load.asked) <= load.n;
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%-12s n=%s outstanding=%-2s%s %.2f syncs of the log per commit and replica, asked %s,"
              + " %s; new terms %s",
          sync(),
          load.n,
          load.outstanding,
          load.options.notesCommits() ? "" : " without notes",
          perReplica(),
          load.asked,
          log,
          load.terms);
    }
  }

  @Test
  void shouldSyncAsOftenAsItsSettingSays() throws Exception {
    try (Forces forces = new Forces()) {
      List<Callable<List<Load>>> clusters = clusters(forces);
      List<Counted> all = counted(clusters, forces);
      assertEquals(2 * clusters.size(), all.size());
      all.forEach(System.out::println);
      all.forEach(SyncCountIT::check);
    }
  }

  private List<Callable<List<Load>>> clusters(Forces forces) {
    List<Callable<List<Load>>> clusters = new ArrayList<>();
    for (RatisSync sync : RatisSync.values()) {
      for (int n : sync == RatisSync.IN_MEMORY ? List.of(3, 5) : List.of(1, 3, 5)) {
        clusters.add(() -> load(Replicas.SMALL.withSync(sync), n, forces));
      }
    }
    clusters.add(() -> load(Replicas.SMALL.withoutNotes(), 3, forces));
    return clusters;
  }

  private List<Counted> counted(List<Callable<List<Load>>> clusters, Forces forces)
      throws Exception {
    List<Load> loads = new ArrayList<>();
    try (ExecutorService lanes = Executors.newFixedThreadPool(LANES)) {
      for (Future<List<Load>> done : lanes.invokeAll(clusters)) {
        loads.addAll(done.get());
      }
      Forces.Recorded events = forces.stop(directory);
      checkNames(events.all());
      return loads.stream().map(load -> load.counted(events)).toList();
    }
  }

  /** Segments were started and votes replaced meanwhile, and no directory was synced. */
  private static void checkNames(List<Forces.Force> forces) {
    List<Path> files = forces.stream().map(Forces.Force::file).toList();
    assertTrue(forces.stream().anyMatch(Forces.Force::ofHeader));
    assertTrue(files.stream().anyMatch(f -> f.getFileName().toString().startsWith("raft-meta")));
    assertTrue(files.stream().noneMatch(Files::isDirectory), "it does sync a directory");
  }

  private static void check(Counted counted) {
    int majority = counted.load.n / 2 + 1;
    double perCommit = counted.perReplica() * counted.load.n;
    boolean alone = counted.load.outstanding == 1;
    if (counted.sync() == RatisSync.IN_MEMORY) {
      assertEquals(0, counted.log + counted.headers, counted.toString());
      return;
    }
    assertTrue(counted.log > 0, "vacuous: " + counted);
    assertTrue(counted.agrees(), "Ratis and the JDK count the same: " + counted);
    if (counted.sync() == RatisSync.FORCED && alone) {
      assertTrue(perCommit >= majority, "one on each of a majority: " + counted);
    }
    if (!counted.load.options.notesCommits()) {
      assertTrue(counted.perReplica() < 1.5, "one where nothing is noted: " + counted);
    }
    assertTrue(
        counted.headers <= counted.load.n * counted.load.terms,
        "only a new term starts a segment: " + counted);
    long votes = 2L * counted.load.n * (1 + counted.load.terms);
    assertTrue(counted.other <= votes, "the rest is votes: " + counted);
  }

  private List<Load> load(RatisOptions options, int n, Forces forces) throws Exception {
    Path home = Files.createTempDirectory(directory, "cluster");
    try (Replicas replicas = Replicas.start(home, n, options);
        RatisStore store = replicas.store()) {
      replicas.leader(); // three clusters at once may need longer than the store waits
      store.put(Bytes.utf8("first"), Bytes.EMPTY);
      List<Load> loads = new ArrayList<>();
      for (int outstanding : new int[] {1, OUTSTANDING}) {
        awaitSynced(replicas);
        long from = forces.mark();
        long askedBefore = asked(replicas);
        long termBefore = loggedTerm(replicas);
        int commits = outstanding == 1 ? COMMITS : 4 * COMMITS;
        write(store, commits, outstanding);
        awaitSynced(replicas);
        long to = forces.mark();
        long asked = asked(replicas) - askedBefore;
        long terms = term(replicas) - termBefore;
        loads.add(new Load(options, n, outstanding, home, from, to, asked, terms));
      }
      return loads;
    }
  }

  /** All have what any has; at most the note of the last commit is still to come. */
  private static void awaitSynced(Replicas replicas) {
    Replicas.await(
        "the same log on all",
        () ->
            replicas.up().stream()
                    .map(replica -> replica.division().getRaftLog())
                    .flatMap(log -> Stream.of(log.getNextIndex() - 1, log.getFlushIndex()))
                    .distinct()
                    .count()
                == 1);
  }

  private static long term(Replicas replicas) {
    return replicas.up().stream()
        .mapToLong(replica -> replica.division().getInfo().getCurrentTerm())
        .max()
        .orElseThrow();
  }

  /** An election that is in progress has raised the term, but has not started its segments yet. */
  private static long loggedTerm(Replicas replicas) {
    return replicas.up().stream()
        .mapToLong(replica -> replica.division().getRaftLog().getLastEntryTermIndex().getTerm())
        .min()
        .orElseThrow();
  }

  private static long asked(Replicas replicas) {
    return replicas.up().stream().mapToLong(replica -> replica.counters().flushes()).sum();
  }

  private static void write(RatisStore store, int commits, int outstanding) throws Exception {
    @SuppressWarnings({"unchecked", "rawtypes"}) // arrays of generics
    CompletableFuture<Boolean>[] inFlight = new CompletableFuture[outstanding];
    Arrays.fill(inFlight, CompletableFuture.completedFuture(true));
    for (int i = 0; i < commits + outstanding; i++) {
      int slot = i % outstanding;
      assertTrue(inFlight[slot].get());
      if (i < commits) {
        inFlight[slot] = store.putAsync(Bytes.utf8("k" + i), Bytes.utf8("v")).toCompletableFuture();
      }
    }
  }
}
