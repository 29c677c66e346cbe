package org.ackmark.results.tradeoff;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ackmark.results.Point;
import org.ackmark.results.Replication;
import org.ackmark.results.Zoning;
import org.ackmark.results.text.Phrases;

/** Names the rows of one table by the settings in which they differ. Immutable. */
public record RowNames(List<Point> points) {
  /** Returns a name such as {@code group}, {@code group alone} or {@code group 2 of 3 written}. */
  public String of(Point point) {
    return Phrases.joined(
        " ", point.variant(), replicated() ? quorum(point).orElse("alone") : "", mode(point));
  }

  /**
   * Returns a name for sentences, such as {@code unreplicated group} or {@code group on 2 of 3
   * replicas}.
   */
  public String title(Point point) {
    String mode = mode(point).isEmpty() ? "" : " (" + mode(point) + ")";
    return quorum(point)
        .map(it -> point.variant() + " on " + it + " replicas" + mode)
        .orElse((replicated() ? "unreplicated " : "") + point.variant());
  }

  public boolean replicated() {
    return points.stream().anyMatch(point -> Replication.of(point).isPresent());
  }

  static Optional<String> quorum(Point point) {
    return Replication.of(point).map(it -> it.writeQuorum() + " of " + it.replicas());
  }

  /** Returns the protocol, read quorum, level and zones, unless they go without saying. */
  public String mode(Point point) {
    Replication on = Replication.of(point).orElse(null);
    if (on == null) {
      return "";
    }
    boolean engine = on.protocol().equals(point.variant());
    boolean usualReads = on.readQuorum() + on.writeQuorum() == on.replicas() + 1;
    return Phrases.joined(
        " ",
        Replication.protocolOf(point).replaceFirst("^(log|ratis|etcd)\\b,? ?", "")
            + Zoning.networkAmong(point, points),
        engine || usualReads ? "" : "R=" + on.readQuorum(),
        engine || hasOwnLevel(point) ? "" : on.level().toLowerCase(Locale.ROOT));
  }

  /** Returns whether the variant is also a row alone, and all its rows have that guarantee. */
  private boolean hasOwnLevel(Point point) {
    List<Point> same = points.stream().filter(it -> it.variant().equals(point.variant())).toList();
    return same.stream().anyMatch(it -> Replication.of(it).isEmpty())
        && same.stream().allMatch(it -> it.guarantee() == point.guarantee());
  }
}
