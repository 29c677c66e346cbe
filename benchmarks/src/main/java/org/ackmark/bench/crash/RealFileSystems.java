package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.power.DiskFaultLab;
import org.ackmark.bench.crash.power.PowerLab;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.results.crash.CrashClass;

/**
 * Creates the power loss tests and disk fault tests for the requested file systems. By default,
 * every file system that this machine supports is tested.
 */
final class RealFileSystems {
  static final String LEFT_OUT = "skipping power loss tests on real file systems: ";
  private static final int BLOCK_BYTES = 4096;

  private RealFileSystems() {}

  /** Returns what is missing to test the named file systems here; empty if nothing is. */
  static Optional<String> missing(CrashOptions options) {
    return missing(specs(options));
  }

  private static Optional<String> missing(List<FileSystemLike> specs) {
    List<FileSystemType> types = specs.stream().map(FileSystemLike::type).toList();
    return LabRequirements.missing(types.isEmpty() ? List.of(FileSystemType.EXT4) : types);
  }

  /** Adds the labs to {@code labs}, or a title that says what is missing. */
  static void add(
      CrashOptions options,
      Set<CrashClass> tried,
      WorkDirectory work,
      Path failed,
      List<LabWork<?>> labs)
      throws IOException {
    List<FileSystemLike> specs = specs(options);
    Optional<String> missing = missing(specs);
    if (missing.isPresent()) {
      String title = LEFT_OUT + missing.get();
      labs.add(new LabWork<>(title, (subjects, notes) -> {}, options.anySubjects(), Set.of(), ""));
      return;
    }
    Path folder = work.folder("power").resolve("lab");
    StateBudget budget = options.budget(CrashClass.POWER, specs.size(), tried);
    for (FileSystemLike spec : specs) {
      PowerLab lab = new PowerLab(options.seed(), budget, spec, folder, failed);
      labs.add(
          options.driver().isPresent()
              ? work(spec, lab.ofDrivers(), List.of(options.driver().get()))
              : work(spec, lab, options.subjects()));
    }
  }

  /** Adds the labs of a disk fault to {@code labs}. They must be possible here. */
  static void addFault(
      CrashOptions options,
      CrashClass fault,
      Set<CrashClass> tried,
      WorkDirectory work,
      Path failed,
      List<LabWork<?>> labs)
      throws IOException {
    List<FileSystemLike> specs = specs(options);
    Path folder = work.folder(fault.label()).resolve("lab");
    StateBudget budget = options.budget(fault, specs.size(), tried);
    for (FileSystemLike spec : specs) {
      labs.add(
          new LabWork<>(
              title(fault, spec),
              new DiskFaultLab(fault, options.seed(), budget, spec, folder, failed),
              List.<Lab.Subject>copyOf(options.anySubjects()),
              Set.of(fault),
              spec.type().text()));
    }
  }

  private static <S extends Lab.Subject> LabWork<S> work(
      FileSystemLike spec, Lab<S> lab, List<S> subjects) {
    return new LabWork<>(
        title(CrashClass.POWER, spec),
        lab,
        subjects,
        Set.of(CrashClass.KERNEL, CrashClass.POWER),
        spec.type().text());
  }

  /** Returns the title of each lab of a class. */
  static List<String> titles(CrashOptions options, CrashClass crashClass) {
    return specs(options).stream().map(spec -> title(crashClass, spec)).toList();
  }

  private static String title(CrashClass crashClass, FileSystemLike spec) {
    String happens =
        switch (crashClass) {
          case FULL -> "testing a full disk on ";
          case EIO -> "testing write and flush errors on ";
          case STALL -> "testing device stalls on ";
          default -> "testing power loss on ";
        };
    return happens
        + spec.type().text()
        + (spec.differences().isEmpty()
            ? ""
            : " (not reproduced: " + String.join(", ", spec.differences()) + ")");
  }

  private static List<FileSystemLike> specs(CrashOptions options) {
    List<FileSystemLike> smallest =
        options.like().isPresent()
            ? List.of(FileSystemLike.of(options.like().get()))
            : types(options.fileSystems()).stream()
                .map(type -> new FileSystemLike(type, List.of(), "", List.of()))
                .toList();
    return options.diskBytes().isEmpty()
        ? smallest
        : smallest.stream().map(spec -> sized(spec, options.diskBytes().get())).toList();
  }

  private static FileSystemLike sized(FileSystemLike spec, long bytes) {
    if (bytes < spec.sizeBytes()) {
      throw new UsageException(
          "--size is %s, must be at least %s for %s"
              .formatted(
                  Quantity.ofBytes(bytes), Quantity.ofBytes(spec.sizeBytes()), spec.type().text()));
    }
    return spec.ofSize(bytes / BLOCK_BYTES * BLOCK_BYTES);
  }

  private static List<FileSystemType> types(List<String> names) {
    if (names.isEmpty()) {
      return Arrays.stream(FileSystemType.values())
          .filter(type -> LabRequirements.missing(List.of(type)).isEmpty())
          .toList();
    }
    return names.stream()
        .map(name ->
            FileSystemType.named(name)
                .orElseThrow(() ->
                    new UsageException(
                        "unknown file system '" + name + "'; use ext4, xfs or btrfs")))
        .toList();
  }
}
