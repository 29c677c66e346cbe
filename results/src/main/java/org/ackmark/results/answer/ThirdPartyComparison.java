package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Observation;
import org.ackmark.results.Parameters;
import org.ackmark.results.Quantities;
import org.ackmark.results.Run;
import org.ackmark.results.answer.CandidateLog.LoadLevel;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Throughput;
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

  private static final String UNCLEAR = "?";

  private final List<Pair> pairs;

  private ThirdPartyComparison(List<Pair> pairs) {
    this.pairs = pairs;
  }

  /**
   * The highest rate of a third-party log under any load.
   *
   * @param logs the logs compared under that load, including Ackmark's, and the third-party logs
   *     that were fastest under any load
   */
  public record Peak(double perSecond, int recordBytes, Set<String> logs) {}

  /** An Ackmark variant and the fastest of the third-party logs. */
  private record Pair(CandidateLog other, CandidateLog own, List<CandidateLog> rivals) {
    boolean clear() {
      return own.toldApartFrom(other);
    }

    String times() {
      return (clear() ? "" : UNCLEAR) + Quantities.ratio(own.perSecond() / other.perSecond());
    }

    String writers() {
      LoadLevel load = own.load();
      return Quantities.number(load.writers()) + " " + load.kind().label();
    }
  }

  /**
   * Finds the pairs in a run. Leaves out the logs that were not finalists, whose single block must
   * not be compared with a median.
   */
  public static ThirdPartyComparison of(Run run, List<Observation> observations, Losses losses) {
    Set<String> others =
        observations.stream()
            .filter(each -> each.knobs().value(RIVAL).equals(Optional.of(true)))
            .map(each -> each.point().variant())
            .collect(Collectors.toSet());
    Finalists finalists = new Finalists(run.profile().path("finalists").asInt(), others);
    return of(finalists.of(observations, Observation::point, observations), others, losses);
  }

  /**
   * Finds the pairs among the observations of a run.
   *
   * @param others the names of the third-party logs
   */
  static ThirdPartyComparison of(
      List<Observation> observations, Set<String> others, Losses losses) {
    List<Pair> pairs = new ArrayList<>();
    for (List<CandidateLog> all :
        Groups.by(CandidateLog.of(observations), CandidateLog::load).values()) {
      List<CandidateLog> valid = all.stream().filter(CandidateLog::valid).toList();
      List<CandidateLog> rivals =
          all.stream()
              .filter(
                  each -> others.contains(each.variant()) && Throughput.of(each.summary()) != null)
              .toList();
      Comparator<CandidateLog> pace = Comparator.comparingDouble(CandidateLog::perSecond);
      rivals.stream()
          .max(Comparator.comparing(CandidateLog::guarantee).thenComparing(pace))
          .ifPresent(other ->
              valid.stream()
                  .filter(own -> !others.contains(own.variant()))
                  .filter(own -> losses.broken(own.variant()).isEmpty())
                  .filter(own -> own.guarantee().compareTo(other.guarantee()) >= 0)
                  .sorted(pace.reversed())
                  .forEach(own -> pairs.add(new Pair(other, own, rivals))));
    }
    pairs.sort(
        Comparator.comparing((Pair pair) -> pair.own.load().kind(), Comparator.reverseOrder())
            .thenComparing(pair -> pair.own.load()));
    return new ThirdPartyComparison(pairs);
  }

  /** Returns the highest rate of a third-party log; empty if none was compared. */
  public Optional<Peak> peak() {
    return pairs.stream()
        .max(Comparator.comparingDouble(pair -> pair.other.perSecond()))
        .map(it -> new Peak(it.other.perSecond(), it.other.point().recordBytes(), logsAt(it)));
  }

  private Set<String> logsAt(Pair best) {
    List<CandidateLog> logs = new ArrayList<>(best.rivals);
    pairs.forEach(pair -> logs.add(pair.other));
    pairs.stream().filter(pair -> pair.other.equals(best.other)).map(Pair::own).forEach(logs::add);
    return logs.stream().map(CandidateLog::variant).collect(Collectors.toUnmodifiableSet());
  }

  public boolean isEmpty() {
    return pairs.isEmpty();
  }

  public Columns<?> columns() {
    return Columns.of(pairs)
        .text("writers", Pair::writers)
        .text("other", pair -> pair.other.variant())
        .number("commits/s", pair -> Quantities.rate(pair.other.perSecond()))
        .text("Ackmark", pair -> pair.own.variant())
        .number("commits/s", pair -> Quantities.rate(pair.own.perSecond()))
        .number("times", Pair::times);
  }

  /** Returns a table; empty if the run has no such pair. */
  public Document document() {
    if (isEmpty()) {
      return new Document();
    }
    Document text = new Document().heading(TITLE);
    text.table(columns());
    if (pairs.stream().anyMatch(pair -> !pair.clear())) {
      text.paragraph(
          UNCLEAR
              + " Not significant: the 95 % interval of the ratio includes 1, or there"
              + " are too few undisturbed measurements.");
    }
    describe(pairs.stream().map(pair -> pair.other.all().getFirst()).toList())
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
                  knobs.value(VERSION).map(String::valueOf),
                  knobs.value(SETTINGS).map(String::valueOf),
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
