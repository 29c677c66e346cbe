package org.ackmark.bench.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.bench.command.CrashesOption;
import org.ackmark.bench.command.DoctorStrictness;
import org.ackmark.bench.command.ParameterOptions;
import org.ackmark.bench.command.RecordingCommand;
import org.ackmark.bench.command.ReplicationOptions;
import org.ackmark.bench.command.TunedOption;
import org.ackmark.bench.command.Within;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.model.RunRequest;
import org.apache.commons.lang3.math.NumberUtils;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The options of {@code ackmark run}. They are no mixin, because their own mixins need the command.
 */
abstract class RunOptions extends RecordingCommand {
  @Mixin DoctorStrictness doctor;
  @Mixin ProfileOptions changes;
  @Mixin TunedOption tuned;
  @Mixin ParameterOptions parameters;

  @Mixin CrashesOption crashes;
  @Mixin ReplicationOptions replication;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROFILE",
      description =
          "What to measure (default: tradeoffs). Options that choose rows, such as --variant,"
              + " --writers or --quorum, start from quick, the bare log, instead; or from sweep if"
              + " one lists several values, background with --background, quorum-zones with"
              + " --zones, quorum-faults with --fault but no --processes, and quorum-ratis with"
              + " --engine. The other built-in profiles are gate, smoke, peers, stores, quorum,"
              + " quorum-peers, quorum-hedging, standard, full and quorum-full; see"
              + " benchmarks/docs/measuring.md. A YAML file works too.")
  String profile;

  @Option(
      names = "--threads",
      paramLabel = "KIND",
      split = ",",
      description =
          "How writers wait for acknowledgements: platform or virtual threads, callbacks, or an"
              + " event-loop; repeatable.")
  List<String> threads;

  @Option(
      names = "--against",
      paramLabel = "JAR|DIR|REF",
      description =
          "Also measure another build, alternating with this one. For your own log, specify its"
              + " other jar or directory, or with --build a Git reference or A..B. For Ackmark,"
              + " specify an ackmark.jar, or a Git commit, tag or branch. The other build is"
              + " measured twice, to estimate measurement noise.")
  String against;

  @Option(
      names = "--build",
      paramLabel = "COMMAND",
      description =
          "Build your own log with this shell command, in the current directory and in a temporary"
              + " checkout of --against. The command must create --log-path. It finds Ackmark's"
              + " jars in the directory $ACKMARK_LIB.")
  String build;

  @Option(
      names = "--handicap",
      paramLabel = "NAME:HANDICAP",
      description =
          "Also measure a deliberately slowed copy of this build, to test whether the comparison"
              + " detects the slowdown. For example, slow:syncDelay=40us busy-waits after each"
              + " sync, and slow:appendCopy=4KiB copies an extra 4KiB per record; repeatable.")
  List<String> handicaps = new ArrayList<>();

  @Option(
      names = "--margin",
      paramLabel = "PERCENT",
      description = "With two builds, the largest slowdown to tolerate (default: 10%%).")
  String margin;

  @Option(
      names = "--time",
      description =
          "Fit the measurements to this time, and end within it. With two builds, measure until the"
              + " gate is decided, but at most this long (default: about 20 blocks, or as many as"
              + " -p blocks=N says).")
  @Within(min = "1s", max = "24h")
  Long time;

  @Option(
      names = "--list",
      description = "With --dry-run, list all planned measurements, however many there are.")
  boolean list;

  List<CrashResult> suppliedCrashes() {
    List<CrashResult> supplied = crashes.results();
    if (!supplied.isEmpty() && (against != null || !handicaps.isEmpty())) {
      throw new UsageException(
          "a run of several builds shows no data loss; pass --crashes to ackmark gate instead");
    }
    return supplied;
  }

  String profileOr(String defaultProfile) {
    if (profile != null) {
      return profile;
    }
    return replication
        .profile()
        .orElseGet(
            () -> defaultProfile.equals(RunCommand.DEFAULT_PROFILE) ? implied() : defaultProfile);
  }

  private String implied() {
    if (parameters.background.io().isPresent()) {
      return "background";
    }
    if (!choosesRows()) {
      return RunCommand.DEFAULT_PROFILE;
    }
    return sweeps() ? RunCommand.SWEEP_PROFILE : RunCommand.ROWS_PROFILE;
  }

  /** Returns whether an option says what to measure, and not only where or for how long. */
  private boolean choosesRows() {
    return typed()
            .first("--variant", "--log", "--log-path", "--tuned", "--against", "--handicap")
            .isPresent()
        || overrides(RunCommand.ROWS_PROFILE).stream()
            .anyMatch(it -> !it.key().matches("blocks|seed|powerCuts|observation\\..*"));
  }

  /**
   * Returns whether the options ask for many windows, for each of which {@code quick} would warm up
   * a new JVM. Compared builds can't share the JVM on which the profile for sweeps relies.
   */
  private boolean sweeps() {
    return against == null
        && handicaps.isEmpty()
        && overrides(RunCommand.ROWS_PROFILE).stream()
            .anyMatch(it -> listsValues(it) || addsBlocks(it));
  }

  private static boolean listsValues(Change change) {
    return change.texts().size() > 1
        && change.typed().contains(",")
        && !change.typed().startsWith("--ssh")
        && !change.key().matches(".*(variants|fault)");
  }

  private static boolean addsBlocks(Change change) {
    return change.key().equals("blocks")
        && NumberUtils.toInt(change.texts().getFirst()) > JvmReuse.MAX_SHARING_BLOCKS;
  }

  List<Change> overrides(String name) {
    List<Change> all = replication.changes(tuned, ProfileReader.comparesWithAlone(name));
    boolean replicated = !all.isEmpty();
    tuned.shards().ifPresent(all::add);
    all.addAll(parameters.changes());
    if (threads != null) {
      String kinds = String.join(",", threads);
      all.add(Change.ofWorkloads("--threads " + kinds, "threadKind", kinds));
    }
    all.addAll(tuned.changes(changes.overrides));
    if (!replicated
        && ProfileReader.comparesWithAlone(name)) { // only its unreplicated rows can be sharded
      all.stream()
          .filter(it -> it.key().equals("workloads.shards") && !it.texts().equals(List.of("1")))
          .findFirst()
          .ifPresent(it -> all.addFirst(Change.ofWorkloads(it.typed(), "quorum", "none")));
    }
    return all;
  }

  /** Returns what the user chose. The quorums that follow from hosts or zones are no choice. */
  RunRequest request(String name) {
    List<Change> chosen = new ArrayList<>(overrides(name));
    chosen.removeIf(it -> it.key().equals("workloads.quorum") && !it.typed().contains("quorum"));
    Stream<String> variants = changes.variants.stream().limit(1).map(_ -> RunRequest.VARIANTS);
    return new RunRequest(
        Stream.concat(chosen.stream().map(Change::key), variants).distinct().toList(),
        chosen.stream().filter(it -> it.texts().size() > 1).map(Change::key).distinct().toList(),
        profileIsFile(),
        List.of(),
        List.of());
  }

  Double marginPercent() {
    return margin == null ? null : ComparisonOptions.parseMargin(margin);
  }

  boolean profileIsFile() {
    return profile != null && Files.isRegularFile(Path.of(profile));
  }
}
