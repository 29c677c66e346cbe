package org.ackmark.bench.crash;

import java.util.Optional;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverPromise;
import org.ackmark.bench.input.UsageException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that crash a program of the user instead of logs. */
final class ExecOptions {
  private static final long COST_NS = 10_000_000_000L;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--exec",
      paramLabel = "COMMAND",
      description =
          "Crash any program instead, through a driver that is called with prepare, run or check,"
              + " and a directory.")
  private String exec;

  @Option(
      names = "--user",
      description = "With --exec, run the driver as this user, who then owns the directory.")
  private String user = "";

  @Option(
      names = "--promise",
      paramLabel = "PROMISE",
      converter = PromiseConverter.class,
      description =
          "With --exec, the worst crash that may lose nothing: power, kernel, process or nothing."
              + " ',1s' limits what a worse one may lose, and ',order' forbids gaps (default:"
              + " power).")
  private DriverPromise promise = DriverPromise.POWER;

  @Option(
      names = "--recover-within",
      description = "With --exec, the longest time for a recovery by the driver (default: 60s).")
  @Within(min = "1s", max = "1h")
  private Long recoverWithinNs = Driver.RECOVERY_NS;

  @Option(
      names = "--operations",
      paramLabel = "N",
      description =
          "With --exec, cut the power of a run after so many operations (default: 300). A run"
              + " should reach a checkpoint of the program.")
  private int operations = Driver.OPERATIONS;

  @Option(
      names = "--cost",
      description =
          "With --exec, also run the driver without a crash in --dir for 10 s, and show what its"
              + " commits cost there.")
  private boolean cost;

  @Mixin private DoctorStrictness doctor;

  /** Returns how long to time commits; 0 if they are not timed. */
  long costNs() {
    return cost ? COST_NS : 0;
  }

  /** Returns the options that decide when the doctor refuses to time commits. */
  DoctorStrictness doctor() {
    if (!cost) {
      requireWith("--cost", "--strict", "--allow-busy");
    }
    return doctor;
  }

  private void requireWith(String needed, String... names) {
    for (String name : names) {
      if (command.commandLine().getParseResult().hasMatchedOption(name)) {
        throw new UsageException(name + " needs " + needed);
      }
    }
  }

  Optional<Driver> driver() {
    if (exec == null) {
      requireWith("--exec", "--user", "--promise", "--recover-within", "--operations", "--cost");
      return Optional.empty();
    }
    if (exec.isBlank()) {
      throw new UsageException("--exec needs the command of a driver");
    }
    if (operations < 1 || operations > Driver.MAX_OPERATIONS) {
      throw new UsageException(
          "--operations must be from 1 to %s, not %s".formatted(Driver.MAX_OPERATIONS, operations));
    }
    return Optional.of(Driver.of(exec, user, promise, recoverWithinNs).withOperations(operations));
  }

  static final class PromiseConverter implements ITypeConverter<DriverPromise> {
    @Override
    public DriverPromise convert(String text) {
      return DriverPromise.parse(text);
    }
  }
}
