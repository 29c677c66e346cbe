package org.ackmark.bench.scenario;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode.Mapping;

/**
 * Sizes with weights, such as {@code 390B:73,8KiB:22,16KiB:5}. Immutable.
 *
 * @param sizes ascending, and each only once
 */
public record SizeMix(List<Size> sizes) {
  public static final int MAX_SIZES = 16;

  /** The sizes that a log's records may have in a mix. */
  public static final Rule<Long> OF_RECORDS = Rule.between("1B", "16MiB");

  private static final String WEIGHT = "[0-9]{1,15}(\\.[0-9]{1,9})?";

  /** A size, and how often it occurs relative to the others. */
  public record Size(long bytes, double weight) {}

  public SizeMix {
    sizes = sizes.stream().sorted(Comparator.comparingLong(Size::bytes)).toList();
    if (sizes.isEmpty() || sizes.stream().anyMatch(size -> size.bytes < 0 || !(size.weight > 0))) {
      throw new IllegalArgumentException("sizes=" + sizes);
    }
  }

  /** Returns the sizes that are the keys of their weights. */
  public static SizeMix of(Map<Long, Double> weights) {
    return new SizeMix(
        weights.entrySet().stream().map(each -> new Size(each.getKey(), each.getValue())).toList());
  }

  /**
   * Parses items {@code SIZE:WEIGHT} between commas or spaces.
   *
   * @throws IllegalArgumentException whose message continues a sentence that begins with the key
   */
  public static SizeMix parse(String text, Rule<Long> allowed) {
    String[] items =
        text.strip()
            .replaceAll("\\s*:\\s*", ":")
            .replaceAll("(?<![:.0-9])([0-9.]+) +(?=\\p{L})", "$1")
            .split("\\s*,\\s*|\\s+", -1);
    if (items.length > MAX_SIZES) {
      throw new IllegalArgumentException(
          "has %s sizes, but may have only %s".formatted(items.length, MAX_SIZES));
    }
    Map<Long, Size> sizes = new HashMap<>();
    for (String item : items) {
      Size size = size(item, allowed);
      if (sizes.put(size.bytes, size) != null) {
        throw new IllegalArgumentException("lists " + Quantity.ofBytes(size.bytes) + " twice");
      }
    }
    return new SizeMix(List.copyOf(sizes.values()));
  }

  private static Size size(String item, Rule<Long> allowed) {
    String[] parts = item.split(":", -1);
    if (parts.length != 2) {
      throw new IllegalArgumentException(
          "has '%s', which is not a size with a weight such as 8KiB:22".formatted(item));
    }
    String weight = parts[1].replaceFirst("%$", "");
    if (!weight.matches(WEIGHT) || Double.parseDouble(weight) == 0) {
      throw new IllegalArgumentException(
          "has the weight '%s' for %s, but a weight must be a number above 0"
              .formatted(parts[1], parts[0]));
    }
    try {
      return new Size(allowed.read(parts[0]), Double.parseDouble(weight));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "has '%s', whose size %s".formatted(item, e.getMessage()), e);
    }
  }

  /**
   * Reads a key whose value is such a text, a list of its items, or a mapping of sizes to weights.
   */
  public static Optional<SizeMix> read(Fields fields, String key, Rule<Long> allowed) {
    return fields
        .node(key)
        .map(node -> {
          Stream<String> items =
              node instanceof Mapping weights
                  ? weights.entries().keySet().stream()
                      .map(size -> size + ":" + new Fields(weights).required(size, Rule.text()))
                  : fields.many(key, Rule.text(), List.of()).stream();
          try {
            return parse(items.collect(Collectors.joining(",")), allowed);
          } catch (IllegalArgumentException e) {
            throw new UsageException(node.place(), "'" + key + "' " + e.getMessage());
          }
        });
  }

  /** Returns the index of the size at a quantile from 0 to below 1. */
  public int indexAt(double quantile) {
    double left = quantile * totalWeight();
    int index = 0;
    while (index < sizes.size() - 1 && (left -= sizes.get(index).weight) >= 0) {
      index++;
    }
    return index;
  }

  public long bytesAt(double quantile) {
    return sizes.get(indexAt(quantile)).bytes;
  }

  /**
   * Returns indexes that are drawn by their weights. Equal seeds give equal draws. Not thread-safe.
   */
  public IntSupplier draws(long seed) {
    SplittableRandom random = new SplittableRandom(seed).split(); // unlike arrivals of that seed
    return () -> indexAt(random.nextDouble());
  }

  public double totalWeight() {
    double sum = 0;
    for (int i = 0; i < sizes.size(); i++) { // called for each record, so it allocates nothing
      sum += sizes.get(i).weight;
    }
    return sum;
  }

  public long meanBytes() {
    return Math.round(
        sizes.stream().mapToDouble(size -> size.bytes * size.weight).sum() / totalWeight());
  }

  public long maxBytes() {
    return sizes.getLast().bytes;
  }

  /** Returns the items that {@link #parse} takes. */
  public List<String> items() {
    return sizes.stream()
        .map(size ->
            Quantity.ofBytes(size.bytes)
                + ":"
                + BigDecimal.valueOf(size.weight).stripTrailingZeros().toPlainString())
        .toList();
  }

  @Override
  public String toString() {
    return String.join(",", items());
  }
}
