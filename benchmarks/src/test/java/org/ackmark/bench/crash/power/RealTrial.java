package org.ackmark.bench.crash.power;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * A JVM that records one log on a real ext4 and cuts its power, with whatever classes are first on
 * its class path. Prints what the first failing state lacks.
 */
public final class RealTrial {
  /** The prefix of a line that describes a failure. */
  public static final String LOST = "lost: ";

  /** A line for a log that lost nothing. */
  public static final String KEPT = "kept";

  private static final FileSystemLike EXT4 =
      new FileSystemLike(FileSystemType.EXT4, List.of(), "", List.of());

  private RealTrial() {}

  /** Takes an empty folder, the label of a variant, a seed, and how many states to try. */
  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    TestedLog subject = TestedLog.of(WalOptions.of(Variant.labelled(arguments[1]).orElseThrow()));
    SplittableRandom random = new SplittableRandom(Long.parseLong(arguments[2]));
    CrashNotes notes = new CrashNotes(stage -> {}, detail -> {});
    try (PowerHarness harness = PowerHarness.open(EXT4, folder)) {
      new PowerTrial(harness, new SmallestFailures(folder.resolve("failed")), random)
          .run(
              new LogRuns(SmallLog.of(subject), harness, random),
              StateBudget.ofStates(Long.parseLong(arguments[3])),
              notes);
    }
    System.out.println(
        notes.failures().stream().findFirst().map(f -> LOST + f.found()).orElse(KEPT));
  }
}
