package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.crash.power.DiskFaultLab;
import org.ackmark.bench.crash.power.PowerLab;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.machine.doctor.WorkDirectory;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * Creates the power loss tests and disk fault tests for the requested file systems. By default,
 * every file system that this machine supports is tested.
 */
final class RealFileSystems {
  static final String LEFT_OUT = "skipping power loss tests on real file systems: ";
  private static final int BLOCK_BYTES = 4096;

  /**
   * The disk for third-party logs, which may preallocate large segments or insist on free space, as
   * Berkeley DB does on 5 GiB. Only the part in use costs time and memory.
   */
  private static final long LARGE_BYTES = 8L << 30;

  private RealFileSystems() {}

  /** Returns what is missing to test the named file systems here; empty if nothing is. */
  static Optional<String> missing(CrashOptions options) {
    List<FileSystemType> types = specs(options).stream().map(FileSystemLike::type).toList();
    return LabRequirements.missing(types.isEmpty() ? List.of(FileSystemType.EXT4) : types);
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
          case KERNEL -> "testing kernel crashes on ";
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
    if (options.diskBytes().isPresent()) {
      return smallest.stream().map(spec -> sized(spec, options.diskBytes().get())).toList();
    }
    return options.subjects().stream().allMatch(TestedLog::isOurs)
        ? smallest
        : smallest.stream().map(RealFileSystems::large).toList();
  }

  static FileSystemLike large(FileSystemLike spec) {
    return spec.ofSize(LARGE_BYTES).withoutReservedBlocks();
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

  /**
   * Returns a lab for each file system; none if something is {@link #missing}.
   *
   * @param kind a disk fault, or the power loss, which includes the kernel crash
   */
  static List<LabWork<?>> labs(
      CrashOptions options, CrashClass kind, WorkDirectory work, Path failed) throws IOException {
    List<Lab.Subject> subjects = List.copyOf(options.anySubjects());
    if (missing(options).isPresent()) {
      return List.of();
    }
    Path folder = work.folder(kind.label()).resolve("lab");
    List<LabWork<?>> labs = new ArrayList<>();
    for (FileSystemLike spec : specs(options)) {
      LabWork.Maker<Lab.Subject> lab =
          (seed, budget) ->
              kind.isFault()
                  ? new DiskFaultLab(kind, seed, budget, spec, folder, failed)
                  : new PowerLab(seed, budget, spec, folder, failed);
      labs.add(new LabWork<>(title(kind, spec), lab, subjects, kind, spec.type().text()));
    }
    return List.copyOf(labs);
  }
}
