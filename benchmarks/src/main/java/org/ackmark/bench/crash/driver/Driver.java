package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Folders;
import org.ackmark.results.Observation;
import org.ackmark.results.Parameters;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashedLog;

/**
 * A user's program that operates the system under test. It is called with {@code prepare}, {@code
 * run} or {@code check}, and a directory. Kept crash states store it as JSON. Immutable.
 *
 * @param command the program and its first arguments, as for a shell
 * @param user name of the user who owns the directory and runs the program; empty for the current
 *     one
 * @param promise what acknowledged operations survive
 * @param recoveryNs timeout of {@code check}
 * @param operations number of acknowledged operations after which the power is cut; {@link
 *     #OPERATIONS} if absent
 */
public record Driver(
    String command,
    String user,
    DriverPromise promise,
    long recoveryNs,
    Isolation isolation,
    Integer operations)
    implements Lab.Subject {
  /** The default timeout of a recovery. */
  public static final long RECOVERY_NS = 60_000_000_000L;

  /** The default number of operations before the power is cut. */
  public static final int OPERATIONS = 300;

  /** The largest run whose history fits into memory. */
  public static final int MAX_OPERATIONS = 500_000;

  private static final long PREPARE_NS = 600_000_000_000L;
  private static final long SILENT_NS = 60_000_000_000L;
  private static final long MAX_OPERATION_NS = 10_000_000; // on average; a slower run ends early
  private static final int WINDOWS = 3; // a run lasts longer than the time that may be lost
  private static final int MIN_ACKS_TO_JUDGE = 10;
  private static final int LABEL_LENGTH = 48; // fits a PostgreSQL setting and its value

  /** Runs a command as the user that is its first argument. */
  private static final String AS_USER =
      "exec setpriv --reuid=\"$0\" --regid=\"$(id -g \"$0\")\" --init-groups -- \"$@\"";

  public Driver {
    operations = operations == null ? OPERATIONS : operations;
  }

  /** Creates a driver whose processes are isolated as well as is possible here. */
  public static Driver of(String command, String user, DriverPromise promise, long recoveryNs) {
    return new Driver(command, user, promise, recoveryNs, Isolation.available(), OPERATIONS);
  }

  public Driver withOperations(int operations) {
    return new Driver(command, user, promise, recoveryNs, isolation, operations);
  }

  /** Returns the command without the folder of its program. */
  @Override
  public String label() {
    String name = command.strip().replaceFirst("^\\S*/", "");
    return name.substring(0, Math.min(name.length(), LABEL_LENGTH));
  }

  @Override
  public CrashedLog log() {
    return new CrashedLog(
        label(),
        promise.guarantee(),
        Parameters.none(),
        "unknown", // a driver can use any program
        promise.window().nsOrNull(),
        null);
  }

  /** Returns the command that crashes the driver again, though never at the same moment. */
  public String again(CrashClass crashClass) {
    return "ackmark crash --class %s --exec '%s'%s%s%s%s"
        .formatted(
            crashClass.label(),
            command.replace("'", "'\\''"),
            promise.equals(DriverPromise.POWER) ? "" : " --promise " + promise.text(),
            user.isEmpty() ? "" : " --user " + user,
            recoveryNs == RECOVERY_NS ? "" : " --recover-within " + Quantity.ofNs(recoveryNs),
            operations == OPERATIONS ? "" : " --operations " + operations);
  }

  /**
   * Creates the files in an empty directory, and returns their keys and values. Blocks until they
   * are complete. They are not synced.
   *
   * @throws UsageException if the driver fails
   */
  public Map<String, String> prepare(Path directory) throws IOException, InterruptedException {
    own(directory);
    try (DriverProcess process = start("prepare", directory, (line, ns) -> {})) {
      boolean ended = process.await(PREPARE_NS);
      process.kill();
      if (!ended) {
        throw new UsageException("the driver's prepare has not ended in 10 minutes; it must end");
      }
      requireSuccess("prepare", process);
    }
    CheckedContent content = check(directory);
    if (content.failure().isPresent()) {
      throw new UsageException(
          "the driver's check fails before any crash: " + content.failure().get());
    }
    return content.values();
  }

  /**
   * Checks that the driver works here, before anything depends on it.
   *
   * @param folder new folder for its files, which is deleted
   * @throws UsageException if it fails
   */
  public void tryOut(Path folder) throws IOException, InterruptedException {
    try {
      prepare(Files.createDirectories(folder));
    } finally {
      Folders.delete(folder);
    }
  }

  /** Returns the isolation that is not possible here, in one sentence; empty if all of it is. */
  public String missingIsolation() {
    return isolation.missing();
  }

  /**
   * Measures the cost of commits in a real directory, without a crash. Blocks meanwhile.
   *
   * @param folder new folder for the files, which is deleted
   * @param timeNs how long to measure, from the first acknowledgement
   */
  public Observation measureCost(Path folder, long timeNs)
      throws IOException, InterruptedException {
    return new CostTrial(this, folder, timeNs).run();
  }

  /**
   * Runs the driver for its {@link #operations}, and for several times its loss window. Then calls
   * {@code cutPower} and kills it.
   *
   * @throws UsageException if the driver fails or breaks the protocol
   */
  public void runUntilPowerCut(Path directory, OperationHistory history, Runnable cutPower)
      throws IOException, InterruptedException {
    long minNs = WINDOWS * promise.windowNs();
    run(
        directory,
        history,
        new RunLength(operations, minNs, operations * MAX_OPERATION_NS),
        cutPower);
  }

  /** Recovers the files of a crash at {@code atNs}, and compares them with the history. */
  public StateVerdict judge(Path directory, OperationHistory history, long atNs)
      throws IOException {
    return history.judge(check(directory), atNs, promise.ordered());
  }

  private void own(Path directory) throws IOException {
    if (!user.isEmpty()) {
      try {
        Files.setOwner(
            directory,
            directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user));
      } catch (UserPrincipalNotFoundException e) {
        throw new UsageException("there is no user " + user, e);
      }
    }
  }

  private DriverProcess start(String call, Path directory, ObjLongConsumer<String> listener)
      throws IOException {
    List<String> words = new ArrayList<>();
    if (!user.isEmpty()) {
      words.addAll(List.of("sh", "-c", AS_USER, user));
    }
    words.addAll(List.of("sh", "-c", command + " \"$@\"", "driver", call, directory.toString()));
    return DriverProcess.start(words, isolation, listener);
  }

  private static void requireSuccess(String call, DriverProcess process) {
    if (process.exitCode() != 0) {
      String why = process.lastError().isEmpty() ? "" : ": " + process.lastError();
      throw new UsageException(
          "the driver's %s ended with exit code %s%s".formatted(call, process.exitCode(), why));
    }
  }

  /**
   * Lets the driver work in a directory, and kills it. Blocks until it has acknowledged enough
   * operations, has worked long enough, or has ended by itself.
   *
   * @param end called just before the kill
   * @throws UsageException if the driver fails or breaks the protocol
   */
  void run(Path directory, OperationHistory history, RunLength length, Runnable end)
      throws IOException, InterruptedException {
    try (DriverProcess process = start("run", directory, history::add)) {
      long startNs = System.nanoTime();
      long firstNs = startNs;
      while (process.works()
          && !length.isReached(history.acknowledged(), System.nanoTime() - firstNs)) {
        process.await(TimeUnit.MILLISECONDS.toNanos(2));
        firstNs = history.acknowledged() == 0 ? System.nanoTime() : firstNs;
        if (firstNs - startNs > SILENT_NS) {
          break;
        }
      }
      boolean ended = process.await(0);
      end.run();
      process.kill();
      if (ended) {
        requireSuccess("run", process);
      }
      requireTimedAcks(history, ended || process.endsWithABuffer());
    }
  }

  /**
   * Checks that the output shows when operations were acknowledged.
   *
   * @param buffered whether the driver may have buffered its output; otherwise it was only read
   *     late
   */
  private static void requireTimedAcks(OperationHistory history, boolean buffered) {
    if (history.acknowledged() == 0) {
      throw new UsageException(
          "the driver's run acknowledged nothing; if it did, it must flush each line: "
              + TimedLines.HOW_TO_FLUSH);
    }
    if (buffered && history.acknowledged() >= MIN_ACKS_TO_JUDGE && history.arrivedAtOnce()) {
      throw new UsageException(
          "all %s acknowledgements of the driver's run arrived at once; let it flush each line (%s),"
                  .formatted(history.acknowledged(), TimedLines.HOW_TO_FLUSH)
              + " and work until it is killed");
    }
  }

  /**
   * Recovers the files in a directory, and returns their content. Any failure is part of the
   * result.
   */
  CheckedContent check(Path directory) throws IOException {
    List<String> lines = new ArrayList<>();
    long startNs = System.nanoTime();
    try (DriverProcess process = start("check", directory, (line, ns) -> lines.add(line))) {
      boolean ended = process.await(recoveryNs);
      long tookNs = System.nanoTime() - startNs;
      process.kill();
      CheckedContent content =
          ended
              ? CheckedContent.parse(lines, process.lastError(), tookNs)
              : CheckedContent.notWithin(recoveryNs);
      if (content.failure().isPresent() && isJvmEnding()) { // which kills the driver, too
        throw new InterruptedIOException("this process ends while a driver recovers");
      }
      return content;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while a driver recovered");
    }
  }

  /** Returns whether the JVM is shutting down, in which case it rejects new shutdown hooks. */
  private static boolean isJvmEnding() {
    Thread hook = new Thread(() -> {});
    try {
      Runtime.getRuntime().addShutdownHook(hook);
      Runtime.getRuntime().removeShutdownHook(hook);
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }
}
