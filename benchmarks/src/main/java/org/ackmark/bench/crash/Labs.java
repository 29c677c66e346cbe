package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.DriverKills;
import org.ackmark.bench.crash.killed.KillLab;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.simulated.SimulatedLab;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.results.crash.CrashClass;

/**
 * Selects the crash tests to run, based on the command-line options and on what this machine
 * supports.
 */
final class Labs {
  static final String KILLED = "killing processes";
  static final String SIMULATED = "testing power loss on simulated disks";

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
    Set<CrashClass> tried = tried(options);
    List<LabWork<?>> labs = new ArrayList<>();
    if (wants(options, CrashClass.KILL)) {
      labs.add(killed(options, work, options.budget(CrashClass.KILL, 0, tried), failed));
    }
    if (wants(options, CrashClass.SIMULATED)) {
      SimulatedLab lab =
          new SimulatedLab(options.seed(), options.budget(CrashClass.SIMULATED, 0, tried), failed);
      labs.add(simulated(options, "injecting faults into simulated disks", lab.ofFaults()));
      labs.add(simulated(options, SIMULATED, lab));
    }
    for (CrashClass kind : onRealFileSystems(options)) {
      labs.addAll(RealFileSystems.labs(options, kind, work, failed));
    }
    return labs;
  }

  private static LabWork<?> killed(
      CrashOptions options, WorkDirectory work, StateBudget budget, Path failed)
      throws IOException {
    String fileSystem = MeasuredDirectory.of(work.path(), KernelFiles.live()).fileSystem();
    Path folder = work.folder("killed").resolve("logs");
    Set<CrashClass> kill = Set.of(CrashClass.KILL);
    if (options.driver().isPresent()) {
      Driver driver = options.driver().get();
      String missing = driver.missingIsolation();
      return new LabWork<>(
          missing.isEmpty() ? KILLED : KILLED + "; " + missing,
          new DriverKills(folder, fileSystem, options.seed(), budget),
          List.of(driver),
          kill,
          fileSystem);
    }
    SplittableRandom random = new SplittableRandom(options.seed());
    Lab<TestedLog> kills = new KillLab(folder, fileSystem, random, budget, failed);
    return new LabWork<>(KILLED, kills, options.subjects(), kill, fileSystem);
  }

  private static LabWork<?> simulated(CrashOptions options, String title, Lab<TestedLog> lab) {
    return new LabWork<>(
        title, lab, options.subjects(), Set.of(CrashClass.SIMULATED), SimulatedLab.FILE_SYSTEM);
  }

  /** Returns the crash classes that are wanted, and possible here. */
  static Set<CrashClass> tried(CrashOptions options) throws IOException {
    Set<CrashClass> tried = EnumSet.allOf(CrashClass.class);
    tried.removeIf(each -> !wants(options, each));
    if (RealFileSystems.missing(options).isPresent()) {
      tried.removeAll(Set.of(CrashClass.KERNEL, CrashClass.POWER));
    }
    return tried;
  }

  private static boolean wants(CrashOptions options, CrashClass crashClass) {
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
    return (power ? Stream.concat(Stream.of(CrashClass.POWER), faults) : faults).toList();
  }
}
