package org.ackmark.bench.command;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.profile.WorkloadScenario;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.Quantities;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code --workload} option, which reads the rate, sizes and bursts of a load from a workload
 * file.
 */
public final class WorkloadOption {
  static final String NAME = "--workload";

  private static final String RATE = "--rate";
  static final String RECORD_BYTES = "--record-bytes";
  private static final long MAX_PER_SECOND = 100_000_000;
  private static final long MAX_RECORD_BYTES = 16 << 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = NAME,
      description =
          "Read the defaults for the rate, record sizes, bursts and background I/O from this"
              + " workload.yaml, written by ackmark watch.")
  private Path file;

  /** The values that come from the file. Immutable. */
  public record Taken(
      Optional<Long> rate,
      Optional<Long> recordBytes,
      Optional<SizeMix> sizes,
      Optional<Bursts> bursts,
      Optional<BackgroundIo> background) {
    public static final Taken NOTHING =
        new Taken(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    /** Returns the values as command-line arguments. */
    public List<String> options() {
      List<String> words = new ArrayList<>();
      rate.ifPresent(each -> words.addAll(List.of(RATE, each + "/s")));
      recordBytes.ifPresent(bytes -> words.addAll(List.of(RECORD_BYTES, Quantity.ofBytes(bytes))));
      sizes.ifPresent(mix -> words.addAll(List.of(ScenarioOptions.SIZES, mix.toString())));
      bursts.ifPresent(shape -> words.addAll(List.of(ScenarioOptions.BURSTS, shape.toString())));
      background.ifPresent(io -> words.addAll(List.of(BackgroundOptions.IO, io.toString())));
      return words;
    }
  }

  /**
   * Reads the file, if one was named, and prints what it took. A record is one commit of the first
   * entry, at the mean size.
   *
   * @throws UsageException if the file is wrong, or its records are too large for a log
   */
  public Taken take(PrintStream notes, TableStyle style) {
    if (file == null) {
      return Taken.NOTHING;
    }
    WorkloadScenario played = new WorkloadScenario(WatchedWorkload.read(file));
    WatchedFiles log = played.workload().log();
    long bytes = Math.max(1, Math.round(log.bytesPerSecond() / log.commitsPerSecond()));
    Taken taken = taken(played, bytes);
    String commit = log.syncsEachCommit() ? "sync" : "write";
    if (taken.recordBytes().isPresent() && bytes > MAX_RECORD_BYTES) {
      throw new UsageException(
          SourceLocation.of(file.toString()),
          "the average %s of '%s' is %s, but the maximum record size is %s; specify %s"
              .formatted(
                  commit,
                  log.name(),
                  Quantities.size(bytes),
                  Quantities.size(MAX_RECORD_BYTES),
                  RECORD_BYTES));
    }
    String values =
        Phrases.joined(
            ", ",
            taken.rate().map(each -> Quantities.number(each) + " records/s").orElse(null),
            taken.recordBytes().map(each -> Quantities.size(each) + " per record").orElse(null),
            taken
                .sizes()
                .map(mix ->
                    mix.sizes().size() + " sizes of on average " + Quantities.size(mix.meanBytes()))
                .orElse(null),
            taken
                .bursts()
                .map(shape -> "in bursts of " + Quantities.time(shape.withinNs()))
                .orElse(null));
    String line =
        values.isEmpty()
            ? "The workload file%s is not used, because %s and %s are both given."
                .formatted(
                    taken.background().isPresent() ? "'s log" : "",
                    RATE,
                    isGiven(RECORD_BYTES) ? RECORD_BYTES : ScenarioOptions.SIZES)
            : "Workload: %s, based on the %ss of %s.".formatted(values, commit, log.name());
    style.wrapped(line, 0).forEach(notes::println);
    if (taken.recordBytes().isPresent()
        && log.syncsEachCommit()
        && Math.abs(bytes - log.bytesPerSync())
            > bytes / 4) { // possible, but perhaps a partial edit
      String why =
          "This is the mean size, from bytesPerWrite. The median, bytesPerSync, is %s."
              .formatted(Quantities.size(log.bytesPerSync()));
      style.wrapped(why, 0).forEach(notes::println);
    }
    if (taken.background().isPresent() || taken.bursts().isPresent()) {
      style.wrapped(shortened(played, taken), 0).forEach(notes::println);
    }
    return taken;
  }

  private Taken taken(WorkloadScenario played, long meanBytes) {
    boolean sized = isGiven(RECORD_BYTES) || isGiven(ScenarioOptions.SIZES);
    Optional<SizeMix> sizes = played.sizes().filter(_ -> !sized);
    Optional<Bursts> bursts =
        played.bursts().filter(_ -> !isGiven(RATE) && !isGiven(ScenarioOptions.BURSTS));
    double perSecond =
        bursts.isPresent()
            ? played.perSecondWithBursts()
            : played.workload().log().commitsPerSecond();
    return new Taken(
        Optional.of(Math.clamp(Math.round(perSecond), 1, MAX_PER_SECOND))
            .filter(_ -> !isGiven(RATE)),
        Optional.of(meanBytes).filter(_ -> !sized && sizes.isEmpty()),
        sizes,
        bursts,
        played.background().filter(_ -> !isGiven(BackgroundOptions.IO)));
  }

  private static String shortened(WorkloadScenario played, Taken taken) {
    List<String> names = played.neighbours().stream().map(WatchedFiles::name).toList();
    return Phrases.joined(
        " ",
        taken
            .background()
            .map(_ ->
                "Background I/O imitates "
                    + names.getFirst()
                    + (names.size() == 1
                        ? ""
                        : ", but not " + String.join(", ", names.subList(1, names.size())))
                    + ".")
            .orElse(null),
        "Long pauses between bursts are shortened, so more commits meet a burst than in the"
            + " program.");
  }

  private boolean isGiven(String option) {
    return command.commandLine().getParseResult().hasMatchedOption(option);
  }
}
