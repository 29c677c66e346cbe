package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.answer.Contender.LoadLevel;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.table.Columns;
import org.ackmark.results.table.TableStyle;

/**
 * The fastest log of other projects under each load, beside each variant of Ackmark that promises
 * as much. Only sound figures count. A variant that broke its promise is left out; another log is
 * not, which would flatter Ackmark. Immutable.
 */
public final class Rivals {
  private final List<Pair> pairs;

  private Rivals(List<Pair> pairs) {
    this.pairs = pairs;
  }

  private record Pair(LoadLevel load, Contender other, Contender own) {
    double ratio() {
      return own.perSecond() / other.perSecond();
    }
  }

  /**
   * Finds them among the observations of a run.
   *
   * @param others the names of the logs of other projects; none of them if it is empty
   */
  public static Rivals of(List<Observation> observations, Set<String> others, Losses losses) {
    List<Contender> sound =
        Contender.of(observations).stream()
            .filter(Contender::sound)
            .filter(
                each -> others.contains(each.variant()) || losses.broken(each.variant()).isEmpty())
            .toList();
    List<Pair> pairs = new ArrayList<>();
    Groups.by(sound, Contender::load)
        .forEach((load, all) -> {
          Comparator<Contender> pace = Comparator.comparingDouble(Contender::perSecond);
          all.stream()
              .filter(contender -> others.contains(contender.variant()))
              .max(Comparator.comparing(Contender::guarantee).thenComparing(pace))
              .ifPresent(other ->
                  all.stream()
                      .filter(own -> !others.contains(own.variant()))
                      .filter(own -> own.guarantee().compareTo(other.guarantee()) >= 0)
                      .sorted(pace.reversed())
                      .forEach(own -> pairs.add(new Pair(load, other, own))));
        });
    pairs.sort(Comparator.comparing(Pair::load));
    return new Rivals(pairs);
  }

  /** Returns a table for a terminal; nothing if the run has no such pair. */
  public String render(TableStyle style) {
    if (pairs.isEmpty()) {
      return "";
    }
    return "\n"
        + style.strong("The fastest other log, and how many times as fast Ackmark's is")
        + "\n"
        + Columns.of(pairs)
            .number("writers", pair -> Quantities.number(pair.load.writers()))
            .text("other", pair -> pair.other.variant())
            .number("commits/s", pair -> Quantities.rate(pair.other.perSecond()))
            .number("p99.9", pair -> p999(pair.other))
            .text("Ackmark", pair -> pair.own.variant())
            .number("commits/s", pair -> Quantities.rate(pair.own.perSecond()))
            .number("p99.9", pair -> p999(pair.own))
            .number("times", pair -> Quantities.ratio(pair.ratio()))
            .leastNeeded("p99.9")
            .render(style);
  }

  private static String p999(Contender contender) {
    Long ns = contender.summary().latency().p999Ns();
    return ns == null ? Quantities.NONE : Quantities.time(ns);
  }
}
