package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverKills;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.simulated.SimulatedLab;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * Selects the crash tests to run, based on the command-line options and on what this machine
 * supports.
 */
final class Labs {
  static final String KILLED = "killing processes";
  static final String SIMULATED = "testing faults and power loss on simulated disks";

  private Labs() {}

  /** Throws a {@link UsageException} if a named crash class is not possible here. */
  static void require(CrashOptions options) throws IOException {
    if (options.driver().isPresent() && options.classes().contains(CrashClass.SIMULATED)) {
      throw new UsageException(
          "an external program cannot run on a simulated disk; --class must be kill, kernel, power,"
              + " full, eio or stall");
    }
    if (options.classes().contains(CrashClass.KERNEL)
        || options.classes().contains(CrashClass.POWER)
        || options.classes().stream().anyMatch(CrashClass::isFault)) {
      RealFileSystems.missing(options)
          .ifPresent(why -> {
            throw new UsageException(why);
          });
    }
  }

  /**
   * Returns the labs in the order in which they run.
   *
   * @param failed directory for states in which a log violated its guarantee; need not exist
   */
  static List<LabWork<?>> of(CrashOptions options, WorkDirectory work, Path failed)
      throws IOException {
    List<LabWork<?>> labs = new ArrayList<>();
    if (wants(options, CrashClass.KILL)) {
      labs.add(killed(options, work, failed));
    }
    if (wants(options, CrashClass.SIMULATED)) {
      LabWork.Maker<TestedLog> lab =
          (seed, budget) -> withFaults(new SimulatedLab(seed, budget, failed));
      labs.add(
          new LabWork<>(
              SIMULATED, lab, options.subjects(), CrashClass.SIMULATED, SimulatedLab.FILE_SYSTEM));
    }
    for (CrashClass kind : onRealFileSystems(options)) {
      labs.addAll(RealFileSystems.labs(options, kind, work, failed));
    }
    return labs;
  }

  private static LabWork<?> killed(CrashOptions options, WorkDirectory work, Path failed)
      throws IOException {
    String fileSystem = MeasuredDirectory.of(work.path(), KernelFiles.live()).fileSystem();
    Path folder = work.folder("killed").resolve("logs");
    if (options.driver().isPresent()) {
      Driver driver = options.driver().get();
      String missing = driver.missingIsolation();
      return new LabWork<>(
          missing.isEmpty() ? KILLED : KILLED + "; " + missing,
          (seed, budget) -> new DriverKills(folder, fileSystem, seed, budget),
          List.of(driver),
          CrashClass.KILL,
          fileSystem);
    }
    LabWork.Maker<TestedLog> kills =
        (seed, budget) ->
            new KillLab(folder, fileSystem, new SplittableRandom(seed), budget, failed);
    return new LabWork<>(KILLED, kills, options.subjects(), CrashClass.KILL, fileSystem);
  }

  private static Lab<TestedLog> withFaults(SimulatedLab lab) {
    return (logs, notes) -> {
      if (notes.isFirstRound() && logs.stream().anyMatch(TestedLog::isOurs)) {
        lab.ofFaults().run(logs, notes);
      }
      lab.run(logs, notes);
    };
  }

  /** Returns why real file systems are wanted but left out; empty if they are not. */
  static Optional<String> leftOut(CrashOptions options) {
    return onRealFileSystems(options).isEmpty()
        ? Optional.empty()
        : RealFileSystems.missing(options);
  }

  static boolean wants(CrashOptions options, CrashClass crashClass) {
    return options.classes().isEmpty()
        ? !crashClass.isFault()
            && (options.driver().isEmpty() || crashClass != CrashClass.SIMULATED)
        : options.classes().contains(crashClass);
  }

  /**
   * Returns the wanted crashes that need real file systems: the power loss, then the disk faults,
   * which are slow and never tested by default.
   */
  static List<CrashClass> onRealFileSystems(CrashOptions options) {
    boolean power = wants(options, CrashClass.KERNEL) || wants(options, CrashClass.POWER);
    Stream<CrashClass> faults = options.classes().stream().filter(CrashClass::isFault).sorted();
    return (power ? Stream.concat(Stream.of(worst(options)), faults) : faults).toList();
  }

  /** Returns the worst crash of a machine that is tested. */
  static CrashClass worst(CrashOptions options) {
    return wants(options, CrashClass.POWER) ? CrashClass.POWER : CrashClass.KERNEL;
  }
}
