package org.ackmark.results.judge.answer;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.BackgroundUse;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * One log and load alone, beside background I/O, and with that I/O in a second directory.
 * Immutable.
 *
 * @param log names the log and its load
 * @param background names the background I/O, such as {@code checkpoint}
 * @param places in the order of {@link BackgroundPlace}
 */
public record BackgroundComparison(
    String log, String background, List<BackgroundBlocks> places, SeparateDisk separateDisk) {
  /** A background that reaches less of its target is held back by the disk. */
  private static final double REACHED = 0.9;

  /**
   * The figures of one place, as medians of its blocks.
   *
   * @param longestNs the longest commit of all blocks
   * @param burstP50Ns the median of the commits that overlapped a burst
   */
  public record Row(
      BackgroundPlace place,
      int blocks,
      Double commitsPerSecond,
      Double p99Ns,
      Double burstP50Ns,
      Double maxNs,
      Long longestNs,
      Double backgroundBytesPerSecond) {}

  private record Json(
      String log,
      String background,
      SeparateDisk.Conclusion conclusion,
      String sentence,
      List<Row> places) {}

  private record Key(Point alone, String arm, Parameters knobs) {
    static Key of(Observation each) {
      // A tuner gives the same name to all settings of a variant. Spares follow the expected bytes.
      return new Key(
          BackgroundPlace.alone(each.point()),
          each.arm(),
          each.knobs().without(List.of("spareSegments")));
    }
  }

  /** Compares measurements that are listed by place; the first two places must be there. */
  public static BackgroundComparison of(
      String log,
      String background,
      Map<BackgroundPlace, List<BackgroundBlocks.Block>> byPlace,
      Optional<Gap> doubt) {
    Map<BackgroundPlace, BackgroundBlocks> places = new EnumMap<>(BackgroundPlace.class);
    byPlace.forEach((place, blocks) -> places.put(place, new BackgroundBlocks(place, blocks)));
    return new BackgroundComparison(
        log,
        background,
        List.copyOf(places.values()),
        SeparateDisk.of(
            places.get(BackgroundPlace.ALONE),
            places.get(BackgroundPlace.BESIDE),
            places.get(BackgroundPlace.SECOND_DIRECTORY),
            doubt));
  }

  /** Returns the comparisons in a run, the one with the longest stalls beside the log first. */
  public static List<BackgroundComparison> in(
      List<Observation> observations, List<Finding> findings) {
    Optional<Gap> dropped = SyncDoubts.of(findings).dropped();
    List<BackgroundComparison> all = new ArrayList<>();
    for (List<Observation> alike : Groups.by(observations, Key::of).values()) {
      List<String> backgrounds =
          alike.stream().flatMap(each -> each.point().background().stream()).distinct().toList();
      for (String io : backgrounds) {
        Map<BackgroundPlace, List<Observation>> byPlace = byPlace(alike, io);
        if (byPlace.containsKey(BackgroundPlace.ALONE)
            && byPlace.containsKey(BackgroundPlace.BESIDE)) {
          Optional<Gap> doubt = dropped.or(() -> doubt(byPlace));
          all.add(of(title(alike.getFirst().point()), io, blocks(byPlace), doubt));
        }
      }
    }
    all.sort(Comparator.comparingDouble(BackgroundComparison::harmNs).reversed());
    return all;
  }

  private static Map<BackgroundPlace, List<Observation>> byPlace(
      List<Observation> alike, String io) {
    List<Observation> own =
        alike.stream().filter(each -> each.point().background().orElse(io).equals(io)).toList();
    Map<BackgroundPlace, List<Observation>> byPlace =
        new HashMap<>(Groups.by(own, each -> BackgroundPlace.of(each.point())));
    // A search has more loads in one place, but only its last ones alternate with the others.
    int count = byPlace.getOrDefault(BackgroundPlace.ALONE, List.of()).size();
    byPlace.replaceAll((_, all) -> all.subList(Math.max(0, all.size() - count), all.size()));
    return byPlace;
  }

  private static Map<BackgroundPlace, List<BackgroundBlocks.Block>> blocks(
      Map<BackgroundPlace, List<Observation>> byPlace) {
    Map<BackgroundPlace, List<BackgroundBlocks.Block>> blocks =
        new EnumMap<>(BackgroundPlace.class);
    byPlace.forEach((place, all) ->
        blocks.put(
            place,
            all.stream()
                .filter(each -> each.cost().commitsPerSecond() != null)
                .filter(each -> each.latency().maxNs() != null)
                .filter(each -> each.status() != Status.FAILED)
                .map(BackgroundBlocks.Block::of)
                .toList()));
    return blocks;
  }

  /** Returns why the figures of these measurements can't be compared; empty if they can. */
  private static Optional<Gap> doubt(Map<BackgroundPlace, List<Observation>> byPlace) {
    List<Observation> all = new TreeMap<>(byPlace).values().stream().flatMap(List::stream).toList();
    for (Observation each : all) {
      if (each.status() == Status.FAILED || each.status() == Status.SKIPPED) {
        String reason = "a measurement gave no result (" + each.why() + ")";
        return Optional.of(new Gap(reason, "remove the cause, and measure again"));
      }
    }
    List<Observation> alone = byPlace.get(BackgroundPlace.ALONE);
    return Gap.unless(
            all.stream().noneMatch(each -> Metric.ENDED_AT_BYTES.of(each).orElse(0) > 0),
            "the log reached its byte limit before the end of a measurement",
            "raise observation.bytes")
        .or(() -> overload(alone.stream().anyMatch(each -> each.status() == Status.MISSED)));
  }

  /** Returns the gap of a log whose backlog, and not the background I/O, sets its times. */
  public static Optional<Gap> overload(boolean missedAlone) {
    return Gap.unless(!missedAlone, "the log misses its rate even alone", "choose a lower rate");
  }

  /** Returns whether the observations are all part of comparisons, and none has failed. */
  public static boolean tellAll(List<Observation> observations) {
    return !observations.isEmpty()
        && observations.stream()
            .allMatch(each -> each.breakdown().timeline() != null && each.status() != Status.FAILED)
        && !in(observations, List.of()).isEmpty();
  }

  static String title(Point point) {
    String load =
        point.offeredPerSecond() > 0
            ? BackgroundPlace.alone(point).offeredWords()
            : ", " + Quantities.count(point.writers(), point.threadKind().label() + " writer");
    Parameters others =
        BackgroundPlace.alone(point)
            .withoutOffer()
            .params()
            .without(List.of(Breakdown.SIZES))
            .without(Replication.AXES);
    boolean mixed = point.recordSizes().isPresent();
    return Phrases.joined(
        ", ",
        point.variantWithQuorum() + load,
        point.benchmark().startsWith("store") ? point.benchmark() : "",
        (mixed ? "mean " : "") + Quantities.size(point.recordBytes()),
        Replication.of(point).isPresent() ? "" : new Work("", 0, others).settings());
  }

  private double harmNs() {
    return Objects.requireNonNullElse(places.get(1).medianNs(Latency::maxNs), 0.0);
  }

  public List<Row> rows() {
    return places.stream().map(BackgroundComparison::row).toList();
  }

  private static Row row(BackgroundBlocks place) {
    Function<Function<BackgroundUse, Number>, Double> ofUse =
        value ->
            place.median(block ->
                Optional.ofNullable(block.breakdown().background()).map(value).orElse(null));
    return new Row(
        place.place(),
        place.blocks().size(),
        place.median(BackgroundBlocks.Block::commitsPerSecond),
        place.medianNs(Latency::p99Ns),
        ofUse.apply(use -> use.duringBursts().p50Ns()),
        place.medianNs(Latency::maxNs),
        Latency.longestNs(place.blocks().stream().map(BackgroundBlocks.Block::latency)),
        ofUse.apply(BackgroundUse::bytesPerSecond));
  }

  @JsonValue
  Object json() {
    return new Json(log, background, separateDisk.conclusion(), separateDisk.sentence(), rows());
  }

  public String title() {
    return log + "; background: " + background;
  }

  public Columns<Row> columns() {
    return Columns.of(rows())
        .text("background", row -> row.place.words())
        .number("commits/s", row -> Quantities.rate(row.commitsPerSecond))
        .number("p50 in", "bursts", row -> Quantities.time(row.burstP50Ns))
        .number("p99", row -> Quantities.time(row.p99Ns))
        .number("median", "max", row -> Quantities.time(row.maxNs))
        .number("highest", "max", row -> Quantities.time(row.longestNs))
        .number(
            "background",
            "writes",
            row ->
                row.backgroundBytesPerSecond == null
                    ? Quantities.NONE
                    : Quantities.size(row.backgroundBytesPerSecond) + "/s")
        .leastNeeded("p50 in bursts", "commits/s");
  }

  /** Returns a sentence for each place in which the background I/O fell behind. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    for (BackgroundBlocks place : places) {
      Double reached = row(place).backgroundBytesPerSecond;
      double target = place.uses().findFirst().map(BackgroundUse::targetBytesPerSecond).orElse(0.0);
      if (reached != null && reached < REACHED * target) {
        String where =
            place.place() == BackgroundPlace.BESIDE ? "Beside the log" : "In the second directory";
        notes.add(
            "%s the background I/O reached only %s of %s/s."
                .formatted(
                    where, Quantities.percent(100 * reached / target), Quantities.size(target)));
      }
    }
    return notes;
  }

  /** Returns whether any comparison leaves open whether a separate disk helps. */
  public static boolean anyInconclusive(List<BackgroundComparison> all) {
    return all.stream()
        .anyMatch(it -> it.separateDisk.conclusion() == SeparateDisk.Conclusion.INCONCLUSIVE);
  }

  /** Returns the comparisons, each after a blank line. */
  public static Document document(List<BackgroundComparison> all) {
    Document text = new Document();
    for (BackgroundComparison each : all) {
      text.line("");
      text.paragraph(each.title());
      text.paragraph(each.separateDisk.sentence());
      text.table(each.columns());
      each.notes().forEach(text::paragraph);
    }
    return text;
  }
}
