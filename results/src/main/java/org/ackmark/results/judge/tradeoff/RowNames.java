package org.ackmark.results.judge.tradeoff;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Terms;
import org.ackmark.results.model.Zoning;

/** Names the rows of one table by the settings in which they differ. Immutable. */
public record RowNames(List<Point> points) {
  /** Returns a name such as {@code group}, {@code group unreplicated} or {@code group 2 of 3}. */
  public String of(Point point) {
    return name(point, Terms.UNREPLICATED);
  }

  /** Like {@link #of}, in the form that JSON has, where an unreplicated log is {@code alone}. */
  public String id(Point point) {
    return name(point, "alone");
  }

  private String name(Point point, String unreplicated) {
    return Phrases.joined(
        " ", point.variant(), replicated() ? quorum(point).orElse(unreplicated) : "", mode(point));
  }

  /**
   * Returns a name for sentences, such as {@code unreplicated group} or {@code group on 2 of 3
   * replicas}.
   */
  public String title(Point point) {
    String mode = mode(point).isEmpty() ? "" : " (" + mode(point) + ")";
    return quorum(point)
        .map(it -> point.variant() + " on " + it + " replicas" + mode)
        .orElse((replicated() ? Terms.UNREPLICATED + " " : "") + point.variant());
  }

  /**
   * Returns a name that tells a point from all others, whatever their work and load, such as {@code
   * group 64 callbacks (4 shards)}.
   */
  public String withLoad(Point point) {
    String twins = fromTwins(point);
    return logAndLoad(point) + (twins.isEmpty() ? "" : " (" + twins + ")");
  }

  /** Like {@link #withLoad}, for a table that has a column for the writers. */
  public String withoutLoad(Point point) {
    return withLoad(point).replaceFirst(" " + point.writersLabel() + "(?=$| \\()", "");
  }

  private static String logAndLoad(Point point) {
    if (point.jmhMode().isPresent()) {
      return point.title();
    }
    return Phrases.joined(
        " ",
        new RowNames(List.of(point)).of(point)
            + (Zoning.of(point).filter(Zoning::emulated).isPresent() ? " (emulated)" : "")
            + point.offeredWords(),
        point.benchmark().matches("commit|load") ? "" : point.benchmark(),
        point.benchmark().equals(Point.LOAD) ? "" : point.writersLabel());
  }

  /** Returns what tells a point from those with the same log and load. */
  private String fromTwins(Point point) {
    String name = logAndLoad(point);
    List<Point> twins =
        points.stream()
            .filter(it -> it.variant().equals(point.variant()) && logAndLoad(it).equals(name))
            .toList();
    List<String> own = new ArrayList<>(settings(point));
    own.removeIf(part -> twins.stream().allMatch(it -> settings(it).contains(part)));
    return String.join(", ", own);
  }

  private static List<String> settings(Point point) {
    Work work = new Work("", point.recordBytes(), point.params()).without(Point.SHARDS);
    return Stream.concat(
            Stream.of(
                work.records(),
                Quantities.count(point.shards(), "shard"),
                point.guarantee().label()),
            Stream.of(work.settings().split(", ")))
        .filter(part -> !part.isEmpty())
        .toList();
  }

  public boolean replicated() {
    return points.stream().anyMatch(point -> Replication.of(point).isPresent());
  }

  static Optional<String> quorum(Point point) {
    return Replication.of(point).map(it -> Terms.quorum(it.writeQuorum(), it.replicas()));
  }

  /** Returns the protocol, read quorum, level and zones, unless they go without saying. */
  public String mode(Point point) {
    Replication on = Replication.of(point).orElse(null);
    if (on == null) {
      return "";
    }
    boolean engine = on.protocol().equals(point.variant());

    return Phrases.joined(
        " ",
        Replication.protocolOf(point).replaceFirst("^(log|ratis|etcd)\\b,? ?", "")
            + Zoning.networkAmong(point, points),
        engine ? "" : on.unusualReads(),
        engine || hasOwnLevel(point) ? "" : on.level().toLowerCase(Locale.ROOT));
  }

  /** Returns whether the variant is also a row alone, and all its rows have that guarantee. */
  private boolean hasOwnLevel(Point point) {
    List<Point> same = points.stream().filter(it -> it.variant().equals(point.variant())).toList();
    return same.stream().anyMatch(it -> Replication.of(it).isEmpty())
        && same.stream().allMatch(it -> it.guarantee() == point.guarantee());
  }
}
