package org.ackmark.bench.profile;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.Switch;
import org.ackmark.bench.input.YamlNode.Scalar;
import org.ackmark.bench.scenario.BackgroundIo;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Breakdown;
import org.ackmark.wal.WalOptions;

/**
 * A dimension of a workload, such as the record size. The constants are the one table from which
 * options, keys of profiles, identifiers and stored parameters are made. Immutable.
 *
 * <p>To add a number, declare it here and list it in {@link #ALL}. It reaches the measuring JVM in
 * {@link Scenario#numbers}. At its default it is stored nowhere, so baselines stay valid.
 *
 * @param readers tests whether a benchmark of a profile uses this parameter
 * @param parser reads the values of a key that is given
 * @param defaultValue null if a workload can do without a value
 * @param idPart formats a value for the identifier of a result; an empty string omits it
 * @param option sets it in {@code run}, {@code load} and {@code tune}; null if there is none
 */
public record Parameter<T>(
    String key,
    Predicate<Benchmark> readers,
    BiFunction<Fields, String, List<T>> parser,
    T defaultValue,
    Function<T, String> idPart,
    Option option) {

  /** The name of an option, the placeholder for its value, and its help. */
  public record Option(String name, String label, String help) {}

  /** Size of a record's payload, or of a key's value. */
  public static final Parameter<Long> RECORD_BYTES =
      number(
              "recordBytes",
              _ -> true,
              Rule.between("1B", Quantity.ofBytes(WalOptions.maxRecordBytes())),
              1L << 10,
              Quantity::ofBytes)
          .setBy("--record-bytes", "SIZE", "Size of a record, or several such as 128B,4KiB.");

  /** Number of keys in the store. */
  public static final Parameter<Long> KEYS =
      number(
          "keys",
          benchmark -> benchmark == Benchmark.SNAPSHOT || benchmark.usesStore(),
          Rule.wholeNumber(1, 100_000_000),
          100_000,
          keys -> "keys-" + keys);

  /** Percentage of gets. */
  public static final Parameter<Long> GET_PERCENT =
      number(
          "getPercent",
          Benchmark.STORE_MIX::equals,
          Rule.wholeNumber(0, 100),
          50,
          percent -> "get-" + percent);

  /** Size of the log to recover. */
  public static final Parameter<Long> LOG_BYTES =
      number(
          "logBytes",
          Benchmark.RECOVERY::equals,
          Rule.between("1MiB", "1TiB"),
          256L << 20,
          bytes -> "log-" + Quantity.ofBytes(bytes));

  /**
   * Rate in bytes per second at which another thread writes to its own file on the same disk, which
   * it syncs once a second; 0 for none.
   */
  public static final Parameter<Long> BACKGROUND_WRITER =
      number(
          "backgroundWriter",
          Benchmark::hasWriters,
          Rule.orOff(Rule.between("1KiB/s", "1TiB/s")),
          0,
          rate -> rate == 0 ? "" : "background-" + Quantity.ofBytes(rate));

  /** 1 if Ackmark's store takes snapshots by itself, as with {@code StoreOptions.BOUNDED}. */
  public static final Parameter<Long> SNAPSHOTS =
      number(
          "snapshots",
          benchmark -> benchmark.usesStore() && benchmark.writesLog(),
          Rule.choice(List.of(0L, 1L), value -> value == 0 ? "off" : "auto"),
          0,
          _ -> "snapshots");

  /** Number of commits in flight at the same time. */
  public static final Parameter<Long> WRITERS =
      number("writers", Benchmark::hasWriters, Rule.wholeNumber(1, 65_536), 1, _ -> "")
          .setBy("--writers", "N", "Number of records in flight, or several such as 1,64.");

  /** Number of independent logs or stores, among which the writers and the keys are divided. */
  public static final Parameter<Long> SHARDS =
      number(
              org.ackmark.results.model.Point.SHARDS,
              Benchmark::hasWriters,
              Rule.wholeNumber(1, 1024),
              1,
              shards -> "shards-" + shards)
          .setBy(
              "--shards",
              "N",
              "Divide the load among this many independent logs on the disk, or compare several"
                  + " numbers such as 1,4,16 (default: 1).");

  /** Mixed sizes, whose list would be too long for a file name. */
  public static final Parameter<SizeMix> RECORD_SIZES =
      new Parameter<>(
          Breakdown.SIZES,
          benchmark -> benchmark == Benchmark.COMMIT || benchmark == Benchmark.STORE_PUT,
          (fields, key) -> SizeMix.read(fields, key, SizeMix.OF_RECORDS).stream().toList(),
          null,
          sizes -> "mix-" + Integer.toHexString(sizes.toString().hashCode()),
          new Option(
              "--record-sizes",
              "MIX",
              "Mix record sizes by weight, such as 390B:73,8KiB:22,16KiB:5. Replaces"
                  + " --record-bytes."));

  /** Bursts of arrivals, which only an open loop has. */
  public static final Parameter<Bursts> BURSTS =
      new Parameter<>(
          "bursts",
          _ -> false,
          (fields, key) -> List.of(Bursts.read(fields.requiredNode(key))),
          null,
          _ -> "",
          new Option(
              "--bursts",
              "SHAPE",
              "Send a share of the records in bursts, such as 'percent=80 within=200ms"
                  + " period=2s'."));

  /** Bursts of other I/O. A workload that has them is also measured alone. */
  public static final Parameter<BackgroundIo> BACKGROUND =
      new Parameter<>(
          BackgroundPlace.IO,
          benchmark -> benchmark.writesLog() && benchmark != Benchmark.APPEND,
          Parameter::background,
          null,
          io -> io.toString().replaceAll("[ =]", "-"),
          new Option("--background", "IO", BackgroundIo.HELP));

  /** All parameters. Points are multiplied in this order, the last one changing fastest. */
  public static final List<Parameter<?>> ALL =
      List.of(
          RECORD_BYTES,
          KEYS,
          GET_PERCENT,
          LOG_BYTES,
          BACKGROUND_WRITER,
          SNAPSHOTS,
          WRITERS,
          SHARDS,
          RECORD_SIZES,
          BURSTS,
          BACKGROUND);

  /** These are stored at their defaults too, because baselines know their points by them. */
  private static final List<Parameter<?>> ALWAYS_STORED =
      List.of(RECORD_BYTES, KEYS, GET_PERCENT, LOG_BYTES, BACKGROUND_WRITER, WRITERS);

  private static Parameter<Long> number(
      String key,
      Predicate<Benchmark> readers,
      Rule<Long> rule,
      long usual,
      Function<Long, String> idPart) {
    return new Parameter<>(
        key, readers, (fields, _) -> fields.many(key, rule, List.of()), usual, idPart, null);
  }

  private Parameter<T> setBy(String name, String label, String help) {
    return new Parameter<>(
        key, readers, parser, defaultValue, idPart, new Option(name, label, help));
  }

  private static List<BackgroundIo> background(Fields fields, String key) {
    return fields.requiredItems(key).stream()
        .filter(item -> !(item instanceof Scalar word && Switch.isOff(word.text())))
        .map(BackgroundIo::read)
        .distinct()
        .toList();
  }

  static List<Parameter<?>> of(Benchmark benchmark) {
    return ALL.stream().filter(each -> each.readers.test(benchmark)).toList();
  }

  /** Returns the values that a measuring JVM does not get from its assignment or from JMH. */
  public static Scenario scenario(Map<Parameter<?>, Object> values, BackgroundPlace place) {
    Map<String, Long> numbers = new TreeMap<>();
    values.forEach((each, value) -> {
      boolean assigned = ALWAYS_STORED.contains(each) || each.equals(SNAPSHOTS);
      if (!assigned && value instanceof Long number && !number.equals(each.defaultValue)) {
        numbers.put(each.key, number);
      }
    });
    return new Scenario(
        RECORD_SIZES.in(values), BURSTS.in(values), BACKGROUND.in(values), place, numbers);
  }

  public boolean isInProfiles() {
    return Stream.of(Benchmark.values()).anyMatch(readers);
  }

  /** Returns the values that a workload gives it, or else its default; none if it has neither. */
  public List<T> read(Fields workload) {
    return workload.given().contains(key) ? parser.apply(workload, key) : defaults();
  }

  private List<T> defaults() {
    return Stream.ofNullable(defaultValue).toList();
  }

  @SuppressWarnings("unchecked") // each value was read by the parameter that is its key
  T in(Map<Parameter<?>, Object> values) {
    return (T) values.getOrDefault(this, defaultValue);
  }

  String idPart(Map<Parameter<?>, Object> values) {
    return idPart.apply(in(values));
  }

  /** Returns whether results and identifiers name it if it has these values. */
  boolean isStored(List<?> values) {
    return ALWAYS_STORED.contains(this) || !values.equals(defaults());
  }

  /** Returns its name in results, which ends with the unit. */
  String resultName() {
    return equals(BACKGROUND_WRITER) ? "backgroundBytesPerSecond" : key;
  }

  static Object stored(Object value) {
    return value instanceof Long ? value : value.toString();
  }

  /** Returns the values as a resolved profile contains them. */
  Object resolved(List<?> values) {
    List<Object> stored = values.stream().map(Parameter::stored).toList();
    return (equals(GET_PERCENT) && stored.size() == 1) || equals(RECORD_SIZES)
        ? stored.getFirst()
        : stored;
  }
}
