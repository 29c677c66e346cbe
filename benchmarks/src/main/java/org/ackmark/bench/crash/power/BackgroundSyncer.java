package org.ackmark.bench.crash.power;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A background process that syncs an unrelated file on the tested file system, as happens on any
 * real machine. Each sync commits the journal, which persists the names and sizes of all files but
 * not their data. These journal commits expose some bugs and hide others, so only some crash test
 * runs start the process. Not thread-safe.
 *
 * <p>The syncs run in a separate process because this JVM emulates the block device. Killing the
 * JVM stops the device. If a thread of the same JVM were in a sync at that moment, the thread would
 * wait for the device for ever.
 */
final class BackgroundSyncer implements AutoCloseable {
  /** What a neighbour does during a run. */
  enum Habit {
    ABSENT,
    /** It syncs its file at random times, and once more just before the power is cut. */
    SYNCS,
    /** It also syncs the file system at the end, as the kernel would do after half a minute. */
    WRITES_BACK;

    /** Returns the habit in a run, counted from 0. Every second run has no neighbour. */
    static Habit inRun(int run) {
      return run % 2 == 0 ? ABSENT : run % 4 == 1 ? SYNCS : WRITES_BACK;
    }
  }

  private static final String FILE = "neighbour";

  /** Answers each line, which holds the options of sync(1), with an empty one or an error. */
  private static final String SCRIPT =
      "while read -r how; do echo >>\"$0\" && sync $how \"$0\" && echo || exit; done";

  private static final long FIRST_PAUSE_NS = 1_000_000;

  /** The pauses grow with the run, so that a short command is hit and a long run is not flooded. */
  private static final int PAUSES_IN_A_RUN = 4;

  private final Habit habit;
  private final Path file;
  private final CountDownLatch ending = new CountDownLatch(1);
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Starts a neighbour beside the test directory. */
  BackgroundSyncer(Habit habit, Path directory) {
    this.habit = habit;
    this.file = directory.resolveSibling(FILE);
    if (habit == Habit.ABSENT) {
      ended.complete(null);
    } else {
      Thread.ofPlatform().daemon().name("ackmark-neighbour").start(this::work);
    }
  }

  private void work() {
    try {
      direct(
          new ProcessBuilder("sh", "-c", SCRIPT, file.toString())
              .redirectErrorStream(true)
              .start());
      ended.complete(null);
    } catch (IOException | InterruptedException | RuntimeException e) {
      ended.completeExceptionally(e);
    }
  }

  private void direct(Process process) throws IOException, InterruptedException {
    try (Writer orders = process.outputWriter();
        BufferedReader answers = process.inputReader()) {
      long startNs = System.nanoTime();
      boolean last = false;
      while (!last) {
        long maxNs = FIRST_PAUSE_NS + (System.nanoTime() - startNs) / PAUSES_IN_A_RUN;
        last = ending.await(ThreadLocalRandom.current().nextLong(maxNs), TimeUnit.NANOSECONDS);
        sync("", orders, answers);
      }
      if (habit == Habit.WRITES_BACK) {
        sync("-f", orders, answers);
      }
    }
  }

  private static void sync(String options, Writer orders, BufferedReader answers)
      throws IOException {
    orders.write(options + "\n");
    orders.flush();
    String answer = answers.readLine();
    if (!"".equals(answer)) {
      throw new IOException(answer == null ? "the process has exited" : answer);
    }
  }

  /** Blocks until its last sync is complete. A failure is left to {@link #close}. */
  void finish() {
    ending.countDown();
    ended.exceptionally(failure -> null).join();
  }

  /** Ends it, so that the file system can be unmounted. */
  @Override
  public void close() throws IOException {
    ending.countDown();
    try {
      ended.join();
    } catch (CompletionException e) {
      throw new IOException(
          "Ackmark's background writer could not sync a file on the test disk: "
              + e.getCause().getMessage(),
          e);
    }
  }
}
