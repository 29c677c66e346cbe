package org.ackmark.results.judge.sweep;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/**
 * Something in which the rows of a run can differ. Immutable.
 *
 * @param name its heading in tables and charts
 * @param setBy the profile keys with which a user varies it
 * @param values returns the value of a point; empty if it does not apply to that point
 */
public record Axis(
    String name, Kind kind, List<String> setBy, Function<Point, Optional<Value>> values) {
  /** What an axis is a property of. */
  public enum Kind {
    /**
     * The user has a load, and asks which log suits it. Along other axes, the user asks for a cost.
     */
    LOAD,
    SETTING,
    QUORUM,
    /** It can only differ among replicated rows, and an unreplicated row is shown beside them. */
    REPLICAS,
    /** Like {@link #REPLICAS}, but unless it is the axis, it tells lines apart and not panels. */
    MODE
  }

  /**
   * A place on an axis.
   *
   * @param order the quantity, or the rank of a name
   * @param label its text in a table
   * @param words its text in a sentence, such as {@code with 64 writers}
   */
  public record Value(double order, boolean isQuantity, String label, String words)
      implements Comparable<Value> {
    static Value quantity(double amount, String label, String words) {
      return new Value(amount, true, label, words);
    }

    static Value named(double rank, String label, String words) {
      return new Value(rank, false, label, words);
    }

    /** Returns a stored setting, whose key ends with its unit. */
    static Value of(String key, String name, Object stored) {
      if (!(stored instanceof Number number)) {
        return named(Double.MAX_VALUE, stored.toString(), "with " + name + " " + stored);
      }
      String label = label(key, number.longValue());
      return quantity(number.doubleValue(), label, "with " + name + " " + label);
    }

    private static String label(String key, long amount) {
      if (amount > 0 && key.endsWith("Ns")) {
        return Quantities.exactTime(amount);
      }
      if (amount > 0 && key.contains("Bytes")) {
        return Quantities.metricValue(key, amount);
      }
      return Quantities.number(amount) + (key.endsWith("Percent") ? " %" : "");
    }

    @Override
    public int compareTo(Value other) {
      return order == other.order
          ? label.compareTo(other.label)
          : Double.compare(order, other.order);
    }
  }

  /** Returns whether only replicated rows can differ in it. */
  public boolean needsReplicas() {
    return kind == Kind.REPLICAS || kind == Kind.MODE;
  }

  Optional<Value> of(Tradeoff row) {
    return values.apply(row.point());
  }

  /** Returns an axis that does not apply to unreplicated points. */
  Axis onlyOfReplicas() {
    return new Axis(
        name, kind, setBy, point -> Replication.of(point).flatMap(_ -> values.apply(point)));
  }
}
