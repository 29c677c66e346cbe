package org.ackmark.bench.profile;

import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.wal.WalOptions;

/**
 * A numeric workload parameter, such as the record size. Immutable.
 *
 * <p>To add a parameter, declare it here and use it in the benchmark. The identifier of a result
 * includes every parameter that its benchmark uses. Adding a parameter changes these identifiers,
 * so new results can't be matched with earlier results. The baselines must then be measured again.
 *
 * @param readers tests whether a given benchmark uses this parameter
 * @param defaultValue the value to use if the benchmark profile does not specify one
 * @param idPart formats a value for use in the identifier of a result; returns an empty string to
 *     omit the value
 */
public record Parameter(
    String key,
    Predicate<Benchmark> readers,
    Rule<Long> rule,
    long defaultValue,
    LongFunction<String> idPart) {

  /** Size of a record's payload, or of a key's value. */
  public static final Parameter RECORD_BYTES =
      new Parameter(
          "recordBytes",
          any -> true,
          Rule.between("1B", Quantity.ofBytes(WalOptions.maxRecordBytes())),
          1L << 10,
          Quantity::ofBytes);

  /** Number of keys in the store. */
  public static final Parameter KEYS =
      new Parameter(
          "keys",
          benchmark -> benchmark == Benchmark.SNAPSHOT || benchmark.usesStore(),
          Rule.wholeNumber(1, 100_000_000),
          100_000,
          keys -> "keys-" + keys);

  /** Percentage of gets. */
  public static final Parameter GET_PERCENT =
      new Parameter(
          "getPercent",
          Benchmark.STORE_MIX::equals,
          Rule.wholeNumber(0, 100),
          50,
          percent -> "get-" + percent);

  /** Size of the log to recover. */
  public static final Parameter LOG_BYTES =
      new Parameter(
          "logBytes",
          Benchmark.RECOVERY::equals,
          Rule.between("1MiB", "1TiB"),
          256L << 20,
          bytes -> "log-" + Quantity.ofBytes(bytes));

  /**
   * Rate in bytes per second at which another thread writes to its own file on the same disk, which
   * it syncs once a second; 0 for none.
   */
  public static final Parameter BACKGROUND_WRITER =
      new Parameter(
          "backgroundWriter",
          Benchmark::hasWriters,
          Rule.orOff(Rule.between("1KiB/s", "1TiB/s")),
          0,
          rate -> rate == 0 ? "" : "background-" + Quantity.ofBytes(rate));

  /** 1 if Ackmark's store takes snapshots by itself, as with {@code StoreOptions.BOUNDED}. */
  public static final Parameter SNAPSHOTS =
      new Parameter(
          "snapshots",
          benchmark -> benchmark.usesStore() && benchmark.writesLog(),
          Rule.choice(List.of(0L, 1L), value -> value == 0 ? "off" : "auto"),
          0,
          value -> value == 0 ? "" : "snapshots");

  /** Number of commits in flight at the same time. */
  public static final Parameter WRITERS =
      new Parameter(
          "writers", Benchmark::hasWriters, Rule.wholeNumber(1, 65_536), 1, writers -> "");

  /** All parameters. Points are multiplied in this order, the last one changing fastest. */
  static final List<Parameter> ALL =
      List.of(RECORD_BYTES, KEYS, GET_PERCENT, LOG_BYTES, BACKGROUND_WRITER, SNAPSHOTS, WRITERS);

  static List<Parameter> of(Benchmark benchmark) {
    return ALL.stream().filter(each -> each.readers.test(benchmark)).toList();
  }

  /** Returns whether results omit it with these values, as those of released versions do. */
  boolean isOmitted(List<Long> values) {
    return equals(SNAPSHOTS) && values.equals(List.of(defaultValue));
  }

  /** Returns its name in results, which ends with the unit. */
  String resultName() {
    return equals(BACKGROUND_WRITER) ? "backgroundBytesPerSecond" : key;
  }

  List<Long> read(Fields workload) {
    return equals(GET_PERCENT)
        ? List.of(workload.one(key, rule, defaultValue))
        : workload.many(key, rule, List.of(defaultValue));
  }

  /** Returns the values as a resolved profile contains them. */
  Object resolved(List<Long> values) {
    return equals(GET_PERCENT) ? values.getFirst() : values;
  }
}
