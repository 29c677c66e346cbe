package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Run;
import org.ackmark.results.stats.RatioFamily;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * Compares the throughput of Ackmark's log variants with that of the fastest third-party log under
 * each load. A variant takes part only if its durability guarantee is at least as strong as the
 * third-party log's. Immutable.
 *
 * <p>An Ackmark variant is excluded if it violated its guarantee or its measurements are
 * unreliable. Third-party logs are never excluded for these reasons, because excluding them would
 * favour Ackmark.
 */
public final class ThirdPartyComparison {
  /** The names of the knobs in which a third-party log's provider describes it. */
  public static final String VERSION = "version";

  public static final String RIVAL = CrashedLog.RIVAL;
  public static final String SETTINGS = "settings";
  public static final String ADAPTER_WORK = "adapterWork";

  public static final String TITLE = "Ackmark's throughput relative to the fastest third-party log";

  private final List<Rivalry> pairs;
  private final RatioFamily family;

  /** The third-party logs under the load of each that was the fastest. */
  private final Map<Tradeoff, List<Tradeoff>> rivals;

  private ThirdPartyComparison(List<Rivalry> pairs, Map<Tradeoff, List<Tradeoff>> rivals) {
    this.pairs = pairs;
    this.rivals = rivals;
    // Any of the rivals might have been the fastest.
    int comparisons = pairs.stream().mapToInt(it -> rivals.get(it.other()).size()).sum();
    this.family = new RatioFamily(Rivalry.ratios(pairs), comparisons);
  }

  /**
   * The highest rate of a third-party log under any load.
   *
   * @param logs the logs compared under that load, including Ackmark's, and the third-party logs
   *     that were fastest under any load
   */
  public record Peak(double perSecond, int recordBytes, Set<String> logs) {}

  /**
   * Finds the pairs in a run. Leaves out the logs that were not finalists, whose single block must
   * not be compared with a median.
   */
  public static ThirdPartyComparison of(
      Run run, List<Observation> observations, List<Tradeoffs> tables) {
    List<Tradeoff> rows =
        Tradeoffs.mainAlone(tables).filter(it -> it.operation().equals("commit")).stream()
            .flatMap(main -> main.rowsOfWork(tables).stream())
            .filter(row -> row.isAlone() && row.perSecond() != null)
            .toList();
    Set<String> others =
        rows.stream()
            .filter(row -> row.knob(RIVAL).equals(Optional.of("true")))
            .map(row -> row.point().variant())
            .collect(Collectors.toSet());
    List<Tradeoff> finalists =
        new Finalists(run.profile().path("finalists").asInt(0), others)
            .of(rows, Tradeoff::point, observations);
    List<Rivalry> pairs = new ArrayList<>();
    Map<Tradeoff, List<Tradeoff>> fields = new HashMap<>();
    for (List<Tradeoff> all : Groups.by(finalists, row -> row.point().writersLabel()).values()) {
      List<Tradeoff> rivals =
          all.stream().filter(row -> others.contains(row.point().variant())).toList();
      if (!rivals.isEmpty()) {
        Tradeoff other = Collections.max(rivals, Tradeoff.STRENGTH);
        fields.put(other, rivals);
        all.stream()
            .filter(own -> !rivals.contains(own) && own.hasReliableRate() && !own.loses().broken())
            .sorted(Comparator.comparing(Tradeoff::perSecond).reversed())
            .map(own -> new Rivalry(own, other))
            .filter(Rivalry::isFair)
            .forEach(pairs::add);
      }
    }
    pairs.sort(
        Comparator.comparing(
                (Rivalry pair) -> pair.own().point().threadKind(), Comparator.reverseOrder())
            .thenComparingInt(pair -> pair.own().point().writers()));
    return new ThirdPartyComparison(pairs, fields);
  }

  private String times(Rivalry pair) {
    return pair.isClearIn(family) ? pair.ratio().factor() : "(" + pair.ratio().factor() + ")";
  }

  /** Returns the highest rate of a third-party log; empty if none was compared. */
  public Optional<Peak> peak() {
    return pairs.stream()
        .max(Comparator.comparingDouble(pair -> pair.other().perSecond()))
        .map(it -> new Peak(it.other().perSecond(), it.other().point().recordBytes(), logsAt(it)));
  }

  private Set<String> logsAt(Rivalry best) {
    List<Tradeoff> logs = new ArrayList<>(rivals.get(best.other()));
    pairs.forEach(pair -> logs.add(pair.other()));
    pairs.stream()
        .filter(pair -> pair.other().equals(best.other()))
        .map(Rivalry::own)
        .forEach(logs::add);
    return logs.stream().map(row -> row.point().variant()).collect(Collectors.toUnmodifiableSet());
  }

  public boolean isEmpty() {
    return pairs.isEmpty();
  }

  public Columns<?> columns() {
    Columns<Rivalry> columns =
        Columns.of(pairs)
            .text(
                "writers",
                pair ->
                    pair.own().point().writers() + " " + pair.own().point().threadKind().label())
            .text("other", pair -> pair.other().point().variant())
            .number("commits/s", pair -> Quantities.rate(pair.other().perSecond()))
            .text("Ackmark", pair -> pair.own().point().variant())
            .number("commits/s", pair -> Quantities.rate(pair.own().perSecond()))
            .number("times", this::times);
    return pairs.stream().anyMatch(pair -> pair.ratio().low() != null)
        ? columns.number("95% CI", pair -> pair.ratio().range())
        : columns;
  }

  private String work() {
    Work work = Work.of(pairs.getFirst().own().summary());
    return Phrases.joined(" · ", work.records(), work.settings());
  }

  /** Returns a table; empty if the run has no such pair. */
  public Document document() {
    if (isEmpty()) {
      return new Document();
    }
    Document text = new Document().heading(TITLE + " · " + work());
    text.table(columns());
    if (pairs.stream().anyMatch(pair -> !pair.isClearIn(family))) {
      text.paragraph(
          "In parentheses: not significant, because of noise or too few undisturbed measurements.");
    }
    describe(pairs.stream().map(pair -> pair.other().observations().getFirst()).toList())
        .forEach((name, said) -> text.beside("  ", name + ": " + said));
    return text;
  }

  /** Returns version, settings and adapter of the logs whose providers name any, by label. */
  public static SortedMap<String, String> describe(List<Observation> observations) {
    SortedMap<String, String> described = new TreeMap<>();
    for (Observation observation : observations) {
      Parameters knobs = observation.knobs();
      String said =
          Stream.of(
                  knobs.text(VERSION),
                  knobs.text(SETTINGS),
                  knobs.value(ADAPTER_WORK).map(work -> "adapter: " + work))
              .flatMap(Optional::stream)
              .collect(Collectors.joining("; "));
      if (!said.isEmpty()) {
        described.put(observation.point().variant(), said);
      }
    }
    return described;
  }
}
