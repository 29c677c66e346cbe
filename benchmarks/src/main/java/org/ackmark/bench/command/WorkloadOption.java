package org.ackmark.bench.command;

import static org.ackmark.bench.profile.Parameter.BACKGROUND;
import static org.ackmark.bench.profile.Parameter.BURSTS;
import static org.ackmark.bench.profile.Parameter.RECORD_BYTES;
import static org.ackmark.bench.profile.Parameter.RECORD_SIZES;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.WatchedFiles;
import org.ackmark.bench.profile.WatchedWorkload;
import org.ackmark.bench.profile.WorkloadScenario;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.model.Quantities;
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

  private final List<String> options = new ArrayList<>();
  private final List<String> phrases = new ArrayList<>(); // the options in words
  private final List<String> remarks = new ArrayList<>();

  /**
   * Reads the file, if one was named, and prints what it took. A record is one commit of the first
   * entry, at the mean size.
   *
   * @return the file's values as options, except those that were typed
   * @throws UsageException if the file is wrong, or its records are too large for a log
   */
  public List<String> implied(PrintStream notes, TableStyle style) {
    if (file == null) {
      return List.of();
    }
    TypedOptions typed = new TypedOptions(command);
    WorkloadScenario played = new WorkloadScenario(WatchedWorkload.read(file));
    WatchedFiles log = played.workload().log();
    Optional<Bursts> bursts = played.bursts().filter(_ -> !typed.has(RATE) && !isTyped(BURSTS));
    Optional<BackgroundIo> io = played.background().filter(_ -> !isTyped(BACKGROUND));
    if (!typed.has(RATE)) {
      double exact = bursts.isPresent() ? played.perSecondWithBursts() : log.commitsPerSecond();
      long rate = Math.clamp(Math.round(exact), 1, MAX_PER_SECOND);
      options.addAll(List.of(RATE, rate + "/s"));
      phrases.add(Quantities.number(rate) + " records/s");
    }
    if (!isTyped(RECORD_BYTES) && !isTyped(RECORD_SIZES)) {
      played.sizes().ifPresentOrElse(this::takeSizes, () -> takeMeanSize(log));
    }
    bursts.ifPresent(it -> take(BURSTS, it, "in bursts of " + Quantities.time(it.withinNs())));
    io.ifPresent(it -> options.addAll(List.of(BACKGROUND.option().name(), it.toString())));
    if (!phrases.isEmpty()) {
      remarks.addFirst(
          "Workload: %s, based on the %ss of %s."
              .formatted(String.join(", ", phrases), commit(log), log.name()));
      remarks.add("The results are for Ackmark's own log, and do not carry over to the program.");
    } else {
      typed.noEffect(
          (io.isPresent() ? "the log in " : "") + typed.quoted(NAME),
          "the rate and the record size are both given");
    }
    if (io.isPresent() || bursts.isPresent()) {
      remarks.add(
          io.map(_ -> imitated(played)).orElse("")
              + "Long pauses between bursts are shortened, so more commits meet a burst than in the"
              + " program.");
    }
    remarks.forEach(remark -> style.wrapped(remark, 0).forEach(notes::println));
    return List.copyOf(options);
  }

  private void take(Parameter<?> parameter, Object value, String phrase) {
    options.addAll(List.of(parameter.option().name(), value.toString()));
    phrases.add(phrase);
  }

  private void takeSizes(SizeMix mix) {
    String mean = Quantities.size(mix.meanBytes());
    take(RECORD_SIZES, mix, mix.sizes().size() + " sizes of on average " + mean);
  }

  private void takeMeanSize(WatchedFiles log) {
    long bytes = Math.max(1, Math.round(log.bytesPerSecond() / log.commitsPerSecond()));
    if (bytes > MAX_RECORD_BYTES) {
      throw new UsageException(
          SourceLocation.of(file.toString()),
          "the average %s of '%s' is %s, but the maximum record size is %s; specify --record-bytes"
              .formatted(
                  commit(log),
                  log.name(),
                  Quantities.size(bytes),
                  Quantities.size(MAX_RECORD_BYTES)));
    }
    take(RECORD_BYTES, Quantity.ofBytes(bytes), Quantities.size(bytes) + " per record");
    if (log.syncsEachCommit() && Math.abs(bytes - log.bytesPerSync()) > bytes / 4) {
      // possible, but perhaps a partial edit
      remarks.add(
          "This is the mean size, from bytesPerWrite. The median, bytesPerSync, is %s."
              .formatted(Quantities.size(log.bytesPerSync())));
    }
  }

  private static String commit(WatchedFiles log) {
    return log.syncsEachCommit() ? "sync" : "write";
  }

  private static String imitated(WorkloadScenario played) {
    List<String> names = played.neighbours().stream().map(WatchedFiles::name).toList();
    String others = String.join(", ", names.subList(1, names.size()));
    return "Background I/O imitates %s%s. "
        .formatted(names.getFirst(), others.isEmpty() ? "" : ", but not " + others);
  }

  private boolean isTyped(Parameter<?> parameter) {
    return new TypedOptions(command).has(parameter.option().name());
  }
}
