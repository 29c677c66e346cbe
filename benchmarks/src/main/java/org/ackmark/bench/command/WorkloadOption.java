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
import org.ackmark.results.Quantities;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code --workload} option, which reads the record rate and record size from a workload file.
 */
public final class WorkloadOption {
  static final String NAME = "--workload";

  private static final String RATE = "--rate";
  private static final String RECORD_BYTES = "--record-bytes";
  private static final long MAX_RECORD_BYTES = 16 << 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = NAME,
      description =
          "Read the defaults for --rate and --record-bytes from this workload.yaml, written by"
              + " ackmark watch.")
  private Path file;

  /** The values that come from the file. Immutable. */
  public record Taken(Optional<Long> rate, Optional<Long> recordBytes) {
    public static final Taken NOTHING = new Taken(Optional.empty(), Optional.empty());

    /** Returns the values as command-line arguments. */
    public List<String> options() {
      List<String> words = new ArrayList<>();
      rate.ifPresent(each -> words.addAll(List.of(RATE, each + "/s")));
      recordBytes.ifPresent(bytes -> words.addAll(List.of(RECORD_BYTES, Quantity.ofBytes(bytes))));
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
    WatchedFiles log = WatchedWorkload.read(file).log();
    long bytes = Math.max(1, Math.round(log.bytesPerSecond() / log.commitsPerSecond()));
    Taken taken =
        new Taken(
            unlessGiven(RATE, Math.max(1, Math.round(log.commitsPerSecond()))),
            unlessGiven(RECORD_BYTES, bytes));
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
            taken.recordBytes().map(each -> Quantities.size(each) + " per record").orElse(null));
    String line =
        values.isEmpty()
            ? "The workload file is not used, because %s and %s are both given."
                .formatted(RATE, RECORD_BYTES)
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
    return taken;
  }

  private Optional<Long> unlessGiven(String option, long value) {
    boolean given = command.commandLine().getParseResult().hasMatchedOption(option);
    return given ? Optional.empty() : Optional.of(value);
  }
}
