package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Says what JMH must measure for a finer verdict on forks. Pure. */
public final class ForkAdvice {
  /** Begins the note that advises more forks. */
  public static final String MORE_FORKS = "for a finer verdict, run JMH with -f ";

  private static final int JMH_DEFAULT_FORKS = 5;

  /** With JMH's defaults, this is over half an hour for each benchmark. */
  private static final int MAX_ADVISED_FORKS = 20;

  private ForkAdvice() {}

  /** Returns no note if no benchmark is inconclusive for its noise. */
  static List<String> notes(List<Effect> effects, boolean hasRawData) {
    List<String> notes = new ArrayList<>();
    List<Effect> open =
        effects.stream()
            .filter(e -> e.verdict() == ChangeKind.INCONCLUSIVE && e.samples() > 0)
            .toList();
    if (open.isEmpty()) {
      return notes;
    }
    open.stream()
        .filter(e -> ForkSamples.few(e.samples()))
        .limit(1)
        .map(e -> ForkNoise.factor(e.point(), effects.size()))
        .forEach(it -> notes.add("with so few forks, noise explains up to a factor of " + it));
    int forks = open.stream().mapToInt(ForkAdvice::neededForks).max().orElseThrow();
    int most = Math.max(MAX_ADVISED_FORKS, open.getFirst().samples());
    String raw = hasRawData ? "" : " -rf json (with raw data)";
    String options = forks > most ? most + raw + " and longer iterations (-w, -r)" : forks + raw;
    notes.add(MORE_FORKS + options + " on both sides");
    return notes;
  }

  private static int neededForks(Effect e) {
    int more = Objects.requireNonNullElse(e.moreSamples(), MAX_ADVISED_FORKS);
    return ForkSamples.few(e.samples()) ? JMH_DEFAULT_FORKS : e.samples() + more;
  }
}
