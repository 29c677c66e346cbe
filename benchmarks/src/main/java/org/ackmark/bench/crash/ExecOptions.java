package org.ackmark.bench.crash;

import java.util.Objects;
import java.util.Optional;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.TypedOptions;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.crash.driver.Commands;
import org.ackmark.bench.crash.driver.CostBlocks;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverGuarantee;
import org.ackmark.bench.input.UsageException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command-line options for crash-testing a user's program instead of a log. */
final class ExecOptions {
  private static final long OBSERVATION_NS = 1_500_000_000L;
  private static final int BLOCKS = 10;

  /**
   * The builds of a block run one after another, so a pair is noisier than one of run --against.
   */
  private static final int PAIRED_BLOCKS = 18;

  private static final int MAX_BLOCKS = 1000;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--exec",
      paramLabel = "COMMAND",
      description =
          "Crash-test any program through this driver script. The driver is called with an action"
              + " (prepare, run or check) and a directory.")
  private String exec;

  @Option(
      names = "--run",
      paramLabel = "COMMAND",
      description =
          "Crash-test this shell command, without a driver. It runs in the test directory;"
              + " ACKMARK_CWD holds your working directory.")
  private String run;

  @Option(
      names = "--check",
      paramLabel = "COMMAND",
      description =
          "With --run, a command that exits with code 0 if the files are valid after a crash."
              + " ACKMARK_DONE is 1 if --run succeeded before the crash, otherwise 0.")
  private String check;

  @Option(
      names = "--prepare",
      paramLabel = "COMMAND",
      description =
          "With --run, a command that creates the initial files. They are synced before the test"
              + " starts.")
  private String prepare = "";

  @Option(
      names = "--cut-after",
      description =
          "With --run, trigger the crash after this time if the command is still running. Without"
              + " it, a command must end within 30s to pass.")
  @Within(min = "10ms", max = "10min")
  private Long cutAfterNs = Commands.CUT_AFTER_NS;

  @Option(
      names = "--user",
      description =
          "With --exec or --run, run the program as this user, who is made the owner of the test"
              + " directory.")
  private String user = "";

  @Option(
      names = "--promise",
      paramLabel = "PROMISE",
      converter = PromiseConverter.class,
      description =
          "With --exec, the most severe crash that acknowledged writes must survive: power (the"
              + " default), kernel or process. Use 'nothing' if any crash may lose writes. Append"
              + " ',1s' to limit the loss in more severe crashes to the last second of writes."
              + " Append ',order' if writes must survive in order, without gaps.")
  private DriverGuarantee promise = DriverGuarantee.POWER;

  @Option(
      names = "--recover-within",
      description =
          "With --exec or --run, the timeout for recovering and checking the files after a crash"
              + " (default: 60s without progress).")
  @Within(min = "1s", max = "1h")
  private Long recoverWithinNs = Driver.UNLESS_HUNG;

  @Option(
      names = "--operations",
      paramLabel = "N",
      description =
          "With --exec, the number of operations before the simulated power loss (default: 300)."
              + " Choose enough for the program to reach a checkpoint.")
  private int operations = Driver.OPERATIONS;

  @Option(
      names = "--cost",
      description =
          "With --exec, also measure the program's commit throughput and latency. The measurement"
              + " runs in --dir, without a crash, and can be gated like a benchmark run.")
  private boolean cost;

  @Option(
      names = "--blocks",
      paramLabel = "N",
      description =
          "With --cost, the number of measurement blocks, of 1.5 s for each build (default: 10;"
              + " with --against, 18).")
  private Integer blocks;

  @Option(
      names = "--against",
      paramLabel = "COMMAND",
      description =
          "With --cost, also measure this driver as the base build, so that 'ackmark gate' can"
              + " compare the two. It is not crashed.")
  private String against;

  @Mixin private DoctorStrictness doctor;

  /** Returns how to time the commits of the driver; empty if they are not timed. */
  Optional<CostBlocks> cost(Driver driver) {
    if (!cost) {
      return Optional.empty();
    }
    if (against != null && against.isBlank()) {
      throw new UsageException("--against needs the driver command of the base build");
    }
    int count = Objects.requireNonNullElse(blocks, against == null ? BLOCKS : PAIRED_BLOCKS);
    if (count < 1 || count > MAX_BLOCKS) {
      throw new UsageException(
          "--blocks must be from 1 to %s, not %s".formatted(MAX_BLOCKS, count));
    }
    Optional<Driver> base =
        Optional.ofNullable(against).map(old -> Driver.of(old, user, promise, recoverWithinNs));
    return Optional.of(new CostBlocks(driver, base, count, OBSERVATION_NS));
  }

  /** Returns the options that decide when the doctor refuses to time commits. */
  DoctorStrictness doctor() {
    if (!cost) {
      typed().refuse("needs --cost", "--strict", "--blocks", "--against");
      typed().ignore("only --cost refuses a busy machine", "--allow-busy");
    }
    return cost ? doctor : new DoctorStrictness();
  }

  private TypedOptions typed() {
    return new TypedOptions(command);
  }

  /** Returns the option that names a program; empty if there is none. */
  Optional<String> option() {
    return typed().first("--exec", "--run", "--check");
  }

  /**
   * Returns the driver that checks a saved crash state: the saved driver, unless the options
   * specify another.
   */
  Driver insteadOf(Driver stored) {
    boolean hasKeys = stored.commands() == null;
    if (option().isPresent() && hasKeys != (exec != null)) {
      throw new UsageException(
          "--replay: this crash state was recorded with %s; omit %s"
              .formatted(hasKeys ? "--exec" : "--run", option().get()));
    }
    if (!stored.callable() && exec != null && !typed().has("--promise")) {
      return withKeys()
          .withPromise(stored.promise())
          .withUser(typed().has("--user") ? user : stored.user());
    }
    if (hasKeys || run != null || check == null) {
      return driver().orElse(stored);
    }
    typed().refuse("needs --run", "--prepare", "--cut-after", "--user", "--recover-within");
    typed().refuse("needs --exec", "--promise", "--operations", "--cost");
    return stored.withCommands(stored.commands().withCheck(check()));
  }

  Optional<Driver> driver() {
    if (exec != null && run != null) {
      throw new UsageException("--exec and --run are mutually exclusive");
    }
    if (run == null) {
      typed().refuse("needs --run", "--check", "--prepare", "--cut-after");
    }
    if (exec != null) {
      return Optional.of(withKeys());
    }
    typed().refuse("needs --exec", "--promise", "--operations", "--cost");
    if (run != null) {
      return Optional.of(withoutKeys());
    }
    typed().refuse("needs --exec or --run", "--user", "--recover-within");
    return Optional.empty();
  }

  private Driver withoutKeys() {
    if (run.isBlank()) {
      throw new UsageException("--run needs a command");
    }
    return Driver.of(run, user, DriverGuarantee.POWER, recoverWithinNs)
        .withCommands(new Commands(prepare, check(), cutAfterNs, typed().has("--cut-after")));
  }

  private String check() {
    if (check == null || check.isBlank()) {
      throw new UsageException(
          "--run needs --check, a command that exits with code 0 if the files are valid");
    }
    return check;
  }

  private Driver withKeys() {
    if (exec.isBlank()) {
      throw new UsageException("--exec needs a driver command");
    }
    if (operations < 1 || operations > Driver.MAX_OPERATIONS) {
      throw new UsageException(
          "--operations must be from 1 to %s, not %s".formatted(Driver.MAX_OPERATIONS, operations));
    }
    return Driver.of(exec, user, promise, recoverWithinNs).withOperations(operations);
  }

  static final class PromiseConverter implements ITypeConverter<DriverGuarantee> {
    @Override
    public DriverGuarantee convert(String text) {
      return DriverGuarantee.parse(text);
    }
  }
}
