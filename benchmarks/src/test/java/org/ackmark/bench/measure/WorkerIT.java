package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class WorkerIT {
  private static final String IMPOSSIBLE = "\0"; // no process can have it in its command line

  /** Asks a worker that can't start, in a JVM with its own folder for temporary files. */
  static final class Unstartable {
    public static void main(String[] arguments) throws Exception {
      try (Worker worker = new Worker(IMPOSSIBLE, Echo.class)) {
        System.out.println(worker.call(new Word("hello"), 0).failure());
      }
    }
  }

  record Word(String text) {}

  private static long faultsWhileAllocating() {
    byte[][] values = new byte[1000][];
    Readings before = MemoryCounters.read();
    for (int i = 0; i < 200_000; i++) {
      values[i % values.length] = new byte[1024];
    }
    return MemoryCounters.read().since(before).count(Metric.PAGE_FAULTS);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "SKIPPED: it reads /proc")
  void shouldNotLetAWindowTouchFreshHeapPages() throws Exception {
    long untouched = faults("-XX:-AlwaysPreTouch");
    assumeTrue(untouched > 10_000, "SKIPPED: with huge pages, the control has few faults too");

    assertTrue(faults() < untouched / 4, "untouched=" + untouched);
  }

  private static long faults(String... overrides) throws Exception {
    try (Worker worker =
        new Worker(
            System.getProperty("java.class.path"),
            Echo.class,
            Heap.usual().flags(),
            List.of(overrides))) {
      return worker.call(new Word("faults"), 0).result().get("text").asLong();
    }
  }

  /** Answers with its process ID, unless it is told to fail. */
  static final class Echo {
    public static void main(String[] arguments) throws Exception {
      System.out.println("a line that is no answer");
      WorkerLoop.serve(
          Word.class,
          word -> {
            switch (word.text) {
              case "throw" -> throw new IOException("no space");
              case "die" -> Runtime.getRuntime().halt(7);
              case "hang" -> Thread.sleep(Long.MAX_VALUE);
              case "faults" -> {
                return new Word(Long.toString(faultsWhileAllocating()));
              }
              default -> {}
            }
            return new Word(Long.toString(ProcessHandle.current().pid()));
          });
    }
  }

  @Test
  void shouldReuseItsJvmOnlyUntilARequestFails() throws Exception {
    try (Worker worker = Worker.of(Echo.class)) {
      long first = pid(worker);
      assertEquals(first, pid(worker));
      assertEquals("no space", worker.call(new Word("throw"), 0).failure());
      assertNotEquals(first, pid(worker));
      String died = worker.call(new Word("die"), 0).failure();
      assertTrue(died.startsWith("the benchmark JVM exited with code 7"), died);
    }
  }

  @Test
  void shouldKillAJvmThatNeverAnswers() throws Exception {
    try (Worker worker = Worker.of(Echo.class)) {
      long pid = pid(worker);
      String failure = worker.callWithin(new Word("hang"), 100_000_000).failure();
      assertTrue(failure.startsWith("the benchmark JVM did not respond"), failure);
      assertTrue(ProcessHandle.of(pid).isEmpty());
    }
  }

  @Test
  void shouldNotShareAJvmAmongVariantsOrKeepMoreThanFitIntoMemory() throws Exception {
    try (WarmWorkers workers = new WarmWorkers(_ -> Worker.of(Echo.class), 2)) {
      long sync = pid(workers.of(LogSpec.of(WalOptions.of(Variant.SYNC)), "sync"));
      long group = pid(workers.of(LogSpec.of(WalOptions.of(Variant.GROUP)), "group"));
      assertNotEquals(sync, group);
      assertEquals(sync, pid(workers.of(LogSpec.of(WalOptions.of(Variant.SYNC)), "sync")));
      workers.of(LogSpec.of(WalOptions.of(Variant.ASYNC)), "async");
      assertTrue(ProcessHandle.of(group).isEmpty());
      assertTrue(ProcessHandle.of(sync).isPresent());
    }
  }

  private static long pid(Worker worker) throws Exception {
    return worker.call(new Word("hello"), 0).result().get("text").asLong();
  }

  @Test
  void shouldLeaveNoFileBehindIfItsJvmCanNotStart(@TempDir Path folder) throws IOException {
    List<String> flags =
        Stream.concat(JavaCommand.inherited().stream(), Stream.of("-Djava.io.tmpdir=" + folder))
            .toList();
    Process jvm =
        new ProcessBuilder(JavaCommand.of(flags, Unstartable.class.getName(), List.of()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String said = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(said.startsWith("can't communicate with the benchmark JVM"), said);
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
  }
}
