package org.ackmark.bench.measure;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.ackmark.bench.process.HelperThread;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.json.Redactor;

/**
 * Terminates this JVM if the log under test hangs, because a hung thread can't be stopped in any
 * other way. Before doing so, it saves a thread dump and an error message for the parent process. A
 * log is considered hung only if it makes no progress at all during the timeout, so a log that is
 * merely slow keeps running. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {
  private static final String TIMEOUT_PROPERTY = "ackmark.stuckAfterMs";
  private static final long TIMEOUT_MS = 60_000;
  private static final int POLLS = 20;
  private static final int EXIT_CODE = 5;

  private final MeasuredLog log;
  private final long pollNs;
  private final HelperThread thread;
  private volatile Step step; // null while nothing is expected of the log

  private record Step(String name, LongSupplier progress, long startNs) {}

  /** Starts a watchdog that expects nothing yet. */
  public Watchdog(MeasuredLog log, long timeoutNs) {
    this.log = log;
    // Replicas have timeouts of their own, whose messages say more.
    this.pollNs = (log.replication() == null ? 1 : 3) * timeoutNs / POLLS;
    this.thread = new HelperThread("ackmark-watchdog", this::work).start();
  }

  /** Returns the time without progress after which a log counts as stuck. */
  public static long timeoutNs() {
    return TimeUnit.MILLISECONDS.toNanos(Long.getLong(TIMEOUT_PROPERTY, TIMEOUT_MS));
  }

  /** Returns why a watchdog ended the JVM that measured this log; empty if none did. */
  public static Optional<String> verdict(MeasuredLog log) throws IOException {
    Path file = verdictFile(log);
    return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
  }

  /** Watches a step whose progress shows as a change of a number. */
  public void watch(String name, LongSupplier progress) {
    step = new Step(name, progress, System.nanoTime());
  }

  /** Watches a step that may read or write files for a long time, such as opening a log. */
  public void watch(String name) {
    watch(name, this::movedMebibytes);
  }

  void rest() {
    step = null;
  }

  /** The size of the files stands in where the kernel counts no I/O of a process. */
  private long movedMebibytes() {
    long counted = ProcessIo.readBytes().orElse(0L) + ProcessIo.writtenBytes().orElse(0L);
    return (counted + sizeOf(new File(log.directory()))) >> 20;
  }

  private static long sizeOf(File file) {
    File[] inside = file.listFiles();
    return inside == null ? file.length() : Stream.of(inside).mapToLong(Watchdog::sizeOf).sum();
  }

  /** Counts polls, not time, so that a machine that was suspended is not taken for a stuck log. */
  private void work(HelperThread self) {
    Step last = null;
    long lastProgress = 0;
    int idlePolls = 0;
    while (!self.stopped()) {
      LockSupport.parkNanos(pollNs);
      Step now = step;
      long progress = now == null ? 0 : now.progress.getAsLong();
      idlePolls = now != null && now.equals(last) && progress == lastProgress ? idlePolls + 1 : 0;
      if (idlePolls == POLLS) {
        halt(now.name);
      }
      last = now;
      lastProgress = progress;
    }
  }

  private void halt(String name) {
    try {
      String verdict =
          "the log was stuck in %s for %s; %s"
              .formatted(name, Quantities.exactTime(POLLS * pollNs), dumpThreads());
      System.err.println("ackmark: " + verdict);
      Files.writeString(verdictFile(log), verdict);
    } catch (IOException e) {
      System.err.println("ackmark: " + e.getMessage());
    } finally {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
      Runtime.getRuntime().halt(EXIT_CODE);
    }
  }

  /** Writes the stacks of all threads, virtual ones too, and says where they are. */
  private String dumpThreads() {
    try {
      Path dump = Files.createTempFile("ackmark-", ".threads.txt");
      Files.delete(dump); // the JVM insists on a new file
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpThreads(
              dump.toAbsolutePath().toString(),
              HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
      if (log.runDirectory() == null) {
        return "see the thread dump " + dump;
      }
      // A log may name its threads after a host or a login.
      Path stored = Path.of(log.runDirectory(), log.histogram() + ".threads.txt");
      Redactor redactor = Redactor.standard().hidingWordsOf(List.of(), List.of());
      Files.writeString(stored, redactor.redact(Files.readString(dump)));
      Files.delete(dump);
      return "see the thread dump " + stored.getFileName();
    } catch (IOException e) {
      return "no thread dump could be saved: " + e.getMessage();
    }
  }

  private static Path verdictFile(MeasuredLog log) {
    return Path.of(log.directory(), "stuck.txt");
  }

  @Override
  public void close() {
    thread.stop();
  }
}
