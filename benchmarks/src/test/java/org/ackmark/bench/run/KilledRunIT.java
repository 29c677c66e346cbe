package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills a run again and again, as {@code kill -9} does, and resumes it. A moment is a seeded number
 * of changes in its directories, so the moments spread over the run on a machine of any speed.
 * {@code -Dkills=N} gives more of them, and {@code -Dseed=N} others.
 */
@Timeout(900)
class KilledRunIT {
  private static final int KILLS = Integer.getInteger("kills", 4);
  private static final long SEED = Long.getLong("seed", 1);
  private static final int BLOCKS = 2;

  /** Each attempt may get this many changes further than the one before. */
  private static final int CHANGES = 32 / KILLS + 1;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private DiskFolder folder;
  private Path data;
  private Path out;

  @BeforeEach
  void chooseDirectories() throws IOException {
    folder = new DiskFolder();
    data = folder.path().resolve("data");
    out = folder.path().resolve("out");
  }

  @AfterEach
  void deleteDirectories() throws IOException {
    folder.close();
  }

  @Test
  void killThatLeavesARunWhichCannotGoOnOrHasWrongFigures() throws Exception {
    String profile = folder.profile("group", "- {benchmark: commit, writers: [1, 2]}\n");
    List<Observation> all =
        finishedDespiteKills(List.of("run", profile), "--allow-busy", "-p", "blocks=" + BLOCKS);

    for (int writers : List.of(1, 2)) {
      long whole =
          all.stream()
              .filter(it -> it.point().writers() == writers)
              .filter(it -> it.disturbedBy() != Observation.DisturbedBy.STOP)
              .count();
      assertEquals(BLOCKS, whole, all::toString);
    }
    assertTrue(Files.exists(out.resolve("jmh.json")));

    Path histogram = out.resolve("histograms/" + all.getLast().histogram() + ".hlog");
    Files.write(histogram, new byte[0]); // the control: this is what a power loss could leave
    Invocation report = Invocation.of("report", out.toString(), "--format", "text");
    assertEquals(ExitCode.USAGE.code(), report.code(), report::err);
    assertTrue(report.err().contains(histogram.toString()), report::err);
  }

  @Test
  void killThatLeavesALoadWhichCannotGoOnOrHasWrongFigures() throws Exception {
    List<Observation> all =
        finishedDespiteKills(
            List.of("load"),
            "--allow-busy --variant group --rate 100/s,200/s --time 200ms --warm-up 100ms"
                .split(" "));

    assertEquals(2, all.stream().map(Observation::point).distinct().count(), all::toString);
    assertEquals(2, all.size(), all::toString);
  }

  /** Returns the observations of the finished run, each checked against its own histogram. */
  private List<Observation> finishedDespiteKills(List<String> command, String... options)
      throws Exception {
    for (int attempt = 1; !hasEnded(); attempt++) {
      List<String> words = new ArrayList<>(command);
      words.addAll(List.of(options));
      words.addAll(List.of("--dir", data.toString()));
      words.addAll(List.of(hasBegun() ? "--resume" : "--out", out.toString()));
      int changes = attempt > KILLS ? Integer.MAX_VALUE : 1 + random.nextInt(attempt * CHANGES);
      runUntil(changes, words);
    }
    RunDirectory results = RunDirectory.open(out);
    List<Observation> all = results.observations().all();
    assertEquals(RunStatus.COMPLETE, results.run().status(), all::toString);
    assertEquals(all.size(), all.stream().map(Observation::histogram).distinct().count());
    for (Observation each : all) {
      List<LatencyInterval> stored =
          HistogramFiles.readLog(out.resolve("histograms/" + each.histogram() + ".hlog"));
      assertEquals(each.latency(), LatencyInterval.merged(stored, Timing.SERVICE).latency());
    }
    Invocation report = Invocation.of("report", out.toString(), "--format", "text", "--verbose");
    assertEquals(ExitCode.OK.code(), report.code(), report::err);
    assertFalse(report.out().contains("Not read"), report::out);
    return all;
  }

  private boolean hasBegun() {
    return Files.exists(out.resolve(RunDirectory.RUN));
  }

  private boolean hasEnded() {
    return hasBegun() && RunDirectory.open(out).run().status() != RunStatus.INTERRUPTED;
  }

  private void runUntil(int changes, List<String> words) throws Exception {
    Process run = Program.start(words.toArray(String[]::new));
    CompletableFuture<String> said = CompletableFuture.supplyAsync(() -> Program.rest(run));
    Map<String, Long> before = files();
    for (int left = changes; left > 0 && run.isAlive(); ) {
      Thread.sleep(2);
      Map<String, Long> now = files();
      left -= now.equals(before) ? 0 : 1;
      before = now;
    }
    boolean killed = run.isAlive();
    List<ProcessHandle> workers = run.descendants().toList();
    run.toHandle().destroyForcibly();
    workers.forEach(ProcessHandle::destroyForcibly);
    run.waitFor();
    assertTrue(killed || hasEnded(), () -> "seed=" + SEED + " " + words + ": " + said.join());
  }

  /** Returns the sizes of the results, and the names in the data directory. Both may change. */
  private Map<String, Long> files() {
    Map<String, Long> files = new TreeMap<>();
    Stream.of(out, out.resolve("histograms"))
        .flatMap(folder -> entries(folder.toFile()))
        .forEach(file -> files.put(file.getPath(), file.length()));
    entries(data.toFile())
        .flatMap(entry -> Stream.concat(Stream.of(entry), entries(entry)))
        .filter(file -> !file.getName().startsWith("."))
        .forEach(file -> files.put(file.getPath(), 0L));
    return files;
  }

  private static Stream<File> entries(File directory) {
    return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
  }
}
