package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.KnobValues;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import picocli.CommandLine.Option;

/**
 * The options that shape the open loop of {@code load} and {@code tune}. Only the shards and, for
 * {@code load}, the record size take a list.
 */
public final class OpenLoadOptions extends ParameterOptions {
  private static final int MAX_CALLBACKS = 1 << 20;
  private static final int MAX_THREADS = 4096;

  @Option(
      names = "--record-bytes",
      defaultValue = "1KiB",
      split = "(?<=[Bb]),",
      splitSynopsisLabel = ",",
      description =
          "Size of a record; load takes several, such as 128B,4KiB (default: ${DEFAULT-VALUE}).")
  @Within(min = "1B", max = "16MiB")
  private List<Long> recordBytes;

  @Option(
      names = "--threads",
      paramLabel = "KIND",
      defaultValue = "callbacks",
      description =
          "How writers wait for acknowledgements: callbacks, or one virtual or platform thread for"
              + " each record in flight (default: ${DEFAULT-VALUE}).")
  private ThreadKind threads;

  @Option(
      names = "--writers",
      description =
          "Maximum number of records in flight. At this limit the sender blocks, and further"
              + " records are sent late (default: 4096, or 64 with virtual or platform threads).")
  private Integer writers;

  @Override
  Stream<Parameter<?>> offered() {
    List<Parameter<?>> declared = List.of(Parameter.RECORD_BYTES, Parameter.WRITERS);
    return Parameter.ALL.stream().filter(each -> each.option() != null && !declared.contains(each));
  }

  /**
   * Returns the open loop for each record size, in rising order. Its log is a placeholder, and it
   * has no rate yet.
   */
  public List<Point> workloads(Arrival arrival) {
    Point typed =
        new Point(
            LogSpec.of(WalOptions.of(Variant.GROUP)),
            store ? Benchmark.STORE_PUT : Benchmark.COMMIT,
            threads,
            values(),
            place(),
            new Point.Offer(arrival, 0));
    return meanRecordSizes().stream()
        .map(bytes ->
            typed
                .with(Parameter.WRITERS, writers())
                .with(Parameter.RECORD_BYTES, bytes)
                .with(Parameter.KEYS, StoreKeys.ofLoad(bytes).count()))
        .toList();
  }

  /**
   * Returns the only one of the {@link #workloads}, with random arrivals.
   *
   * @throws UsageException if several sizes were given
   */
  public Point workload() {
    if (meanRecordSizes().size() > 1) {
      throw new UsageException(
          "--record-bytes takes one size here; compare several with ackmark load");
    }
    return workloads(Arrival.POISSON).getFirst();
  }

  private BackgroundPlace place() {
    return background.io().isEmpty() ? BackgroundPlace.ALONE : background.place();
  }

  private Map<Parameter<?>, Object> values() {
    Map<Parameter<?>, Object> values = new HashMap<>();
    offered()
        .filter(each -> !each.equals(Parameter.SHARDS))
        .forEach(each ->
            change(each)
                .ifPresent(change -> read(each, change).forEach(value -> values.put(each, value))));
    return values;
  }

  private static <T> List<T> read(Parameter<T> parameter, Change change) {
    return parameter.read(new Fields(YamlNode.Mapping.of(parameter.key(), change.value())));
  }

  /**
   * Returns a sharding for each number of shards, by rising number.
   *
   * @param ofFile applies unless {@code --shards} is given
   * @param settings the user's settings of the log
   */
  public List<Sharding> shardings(Optional<Change> ofFile, List<Change> settings) {
    List<Long> counts =
        change(Parameter.SHARDS)
            .or(() -> ofFile)
            .map(it -> read(Parameter.SHARDS, it))
            .orElse(List.of(1L));
    if (Collections.max(counts) > writers()) {
      throw Sharding.withoutWriters(Collections.max(counts));
    }
    return counts.stream()
        .sorted()
        .map(it ->
            new Sharding(it.intValue(), meanRecordSizes().getLast(), KnobValues.fixedBy(settings)))
        .toList();
  }

  /** Returns the directory for the background I/O; empty if none was given. */
  public Optional<Path> secondDirectory() {
    return background.directory(background.io().isPresent());
  }

  /** Returns the mean size of a record for each given size, in rising order. */
  private List<Integer> meanRecordSizes() {
    Scenario scenario = Parameter.scenario(values(), place());
    return recordBytes.stream().map(scenario::meanRecordBytes).distinct().sorted().toList();
  }

  /**
   * Returns how many records may be in flight.
   *
   * @throws UsageException if the number or the kind of threads is not possible in an open load
   */
  private int writers() {
    if (threads == ThreadKind.EVENT_LOOP) {
      throw new UsageException(
          "--threads event-loop is only for closed-loop benchmarks; use --threads callbacks, which"
              + " also sends all records from one thread");
    }
    boolean callbacks = threads == ThreadKind.CALLBACKS;
    if (writers == null) {
      return callbacks ? 4096 : 64;
    }
    Rule<Integer> allowed = Rule.count(1, callbacks ? MAX_CALLBACKS : MAX_THREADS);
    return OptionValues.read("--writers", writers.toString(), allowed::read);
  }
}
