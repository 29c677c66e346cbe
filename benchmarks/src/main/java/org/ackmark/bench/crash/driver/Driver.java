package org.ackmark.bench.crash.driver;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.CommandName;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tasks.Action;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Parameters;

/**
 * A user-supplied program that a crash test calls to set up, run and check the tested software.
 * With {@code --exec}, the driver is one program that takes an action ({@code prepare}, {@code run}
 * or {@code check}) and a directory as arguments. With {@code --run}, the user gives a separate
 * shell command for each action. Stored as JSON when a failed test is saved. Immutable.
 *
 * @param command the program and its leading arguments, in shell syntax. With {@code --run}, this
 *     is the command to be crash-tested
 * @param user name of the user who owns the directory and runs the program; empty for the current
 *     user
 * @param promise the kinds of crash that acknowledged operations must survive
 * @param recoveryNs timeout of {@code check}, or {@link #UNLESS_HUNG}
 * @param operations number of acknowledged operations after which the power is cut; {@link
 *     #OPERATIONS} if absent
 * @param commands the settings that accompany {@code --run}; absent for {@code --exec}
 * @param exitCodeCounts whether a non-zero exit code from {@code check} counts as a failure. This
 *     is true only if {@code check} was seen to exit with code 0 on valid files; false if absent
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@RecordBuilder
public record Driver(
    String command,
    String user,
    DriverGuarantee promise,
    long recoveryNs,
    Isolation isolation,
    Integer operations,
    Commands commands,
    Boolean exitCodeCounts)
    implements DriverBuilder.With, Lab.Subject {
  /** In place of a timeout: a recovery fails only if it stops making progress. */
  public static final long UNLESS_HUNG = 0;

  /** The default number of operations before the power is cut. */
  public static final int OPERATIONS = 300;

  /** The largest run whose history fits into memory. */
  public static final int MAX_OPERATIONS = 500_000;

  public Driver {
    operations = operations == null ? OPERATIONS : operations;
    exitCodeCounts = exitCodeCounts != null && exitCodeCounts;
  }

  /**
   * The result of {@link #prepare}.
   *
   * @param driver the driver, with what was learned about it; use it from now on
   * @param held the values by key that the files hold
   */
  public record Prepared(Driver driver, Map<String, String> held) {}

  /** Gives each action its own copy of the prepared files, and discards it afterwards. */
  @FunctionalInterface
  public interface Copies {
    void lend(Action<Path> action) throws IOException, InterruptedException;
  }

  /** Creates a driver whose processes are isolated as well as is possible here. */
  public static Driver of(String command, String user, DriverGuarantee promise, long recoveryNs) {
    return new Driver(
        command, user, promise, recoveryNs, Isolation.available(), OPERATIONS, null, false);
  }

  /** Returns the same driver with a timeout of {@code check} that is at most this long. */
  public Driver recoveringWithin(long ns) {
    return withRecoveryNs(recoveryNs == UNLESS_HUNG ? ns : Math.min(ns, recoveryNs));
  }

  /** Returns the name that results have instead of the command. */
  @Override
  public String label() {
    return CommandName.of(command);
  }

  /** Returns all shell commands of the driver. */
  public List<String> allCommands() {
    return commands == null
        ? List.of(command)
        : List.of(command, commands.prepare(), commands.check());
  }

  /** Returns the driver without its commands, as a saved crash state has it. It can't be called. */
  public Driver withheld() {
    return withCommand("")
        .withCommands(
            commands == null
                ? null
                : new Commands("", "", commands.cutAfterNs(), commands.cutChosen()));
  }

  /** Returns whether the commands are known, as they are unless they were {@link #withheld}. */
  public boolean callable() {
    return !command.isEmpty();
  }

  @Override
  public CrashedLog log() {
    return new CrashedLog(
        label(),
        promise.guarantee(),
        Parameters.none(),
        "unknown", // a driver can use any program
        promise.window().nsOrNull(),
        null,
        commands == null ? null : true);
  }

  /** Returns the command that crashes the driver again, though never at the same moment. */
  public String again(CrashClass crashClass) {
    return "ackmark crash --class %s %s%s%s%s%s"
        .formatted(
            crashClass.label(),
            protocol().options(),
            promise.equals(DriverGuarantee.POWER) ? "" : " --promise " + promise.text(),
            user.isEmpty() ? "" : " --user " + user,
            recoveryNs == UNLESS_HUNG ? "" : " --recover-within " + Quantity.ofNs(recoveryNs),
            operations == OPERATIONS ? "" : " --operations " + operations);
  }

  Protocol protocol() {
    return commands == null ? new KeyProtocol(this) : new CommandProtocol(this);
  }

  /**
   * Creates the files in an empty directory. Blocks until they are complete. They are not synced.
   *
   * @throws UsageException if the driver fails
   */
  public Prepared prepare(Path directory) throws IOException, InterruptedException {
    new DriverCalls(this, directory).own();
    return protocol().prepare(directory);
  }

  /**
   * Validates the driver without a crash, on copies of the files from {@link #prepare}.
   *
   * @throws UsageException if the driver fails
   */
  public RehearsedDriver rehearse(Copies copies) throws IOException, InterruptedException {
    return new RehearsedDriver(this, protocol().rehearse(copies));
  }

  /**
   * Checks that the driver works here, before anything depends on it.
   *
   * @param folder new directory for its files, which is deleted
   * @return the driver, with what was learned about it
   * @throws UsageException if it fails
   */
  public Driver tryOut(Path folder) throws IOException, InterruptedException {
    Driver tried = preparedFor(directory -> {}, folder);
    rehearse(action -> preparedFor(action, folder));
    return tried;
  }

  /** Prepares the files in a new directory, and deletes it after the action. */
  Driver preparedFor(Action<Path> action, Path folder) throws IOException, InterruptedException {
    try {
      Prepared prepared = prepare(Files.createDirectories(folder));
      action.on(folder);
      return prepared.driver();
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  /** Returns a warning if the driver cannot be fully isolated here; otherwise an empty string. */
  public String missingIsolation() {
    return isolation.missing();
  }

  /**
   * Measures the cost of commits in a real directory, without a crash. Blocks meanwhile.
   *
   * @param prepared the files of {@link #prepare}, which stay unchanged
   * @param folder new directory for a copy of them, which is deleted
   * @param timeNs how long to run from the first acknowledgement; its first third is a warm-up
   * @throws UsageException if the driver fails
   */
  public TimedCommits measureCost(Path prepared, Path folder, long timeNs)
      throws IOException, InterruptedException {
    return new CostTrial(this, folder, timeNs, Optional.of(prepared)).run().commits();
  }

  /**
   * Lets the driver work in a directory for a while, and kills it.
   *
   * @param end called just before the kill
   * @throws UsageException if the driver fails or breaks the protocol
   */
  void run(Path directory, OperationHistory history, RunLength length, CallGate gate, Runnable end)
      throws IOException, InterruptedException {
    try (RunningDriver running = new RunningDriver(this, directory, history, gate)) {
      running.await(length, () -> 0, () -> false);
      running.stop(end);
      running.requireSuccess();
    }
  }

  /**
   * Recovers the files of a crash, and returns their values by key; empty if that fails. Not for a
   * command.
   */
  public Optional<Map<String, String>> recover(Path directory) throws IOException {
    CheckedContent content = new KeyProtocol(this).check(directory);
    return Optional.of(content.values()).filter(_ -> content.failure().isEmpty());
  }

  /** Recovers the files of a crash at {@code atNs}, and compares them with the history. */
  public StateVerdict judge(Path directory, OperationHistory history, long atNs)
      throws IOException {
    return protocol().judge(directory, history, atNs);
  }
}
