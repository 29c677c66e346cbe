package org.ackmark.results.show.table;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Tone;

/**
 * Renders the result of a smoke test. The output lists the log variants that work on this machine,
 * and explains why each of the other variants does not. Pure.
 */
public final class WorkingVariants {
  private static final int TERM_WIDTH = 13;

  private WorkingVariants() {}

  public static Document document(List<Observation> observations) {
    if (observations.isEmpty()) {
      return new Document().strong("No variant was tried.");
    }
    List<Summary> all = Summary.of(observations);
    List<Summary> broken = all.stream().filter(summary -> !works(summary)).toList();
    Set<String> brokenNames = names(broken);
    List<Summary> working = all.stream().filter(s -> !brokenNames.contains(name(s))).toList();
    Document text = new Document().strong(headline(names(working).size(), names(all).size()));
    byGuarantee(working)
        .forEach((guarantee, names) ->
            text.define(Tone.PLAIN, guarantee.label(), TERM_WIDTH, String.join(", ", names)));
    return text.apart(TableNotes.full(broken))
        .space()
        .faint("Each variant ran too briefly to measure; for results, use ackmark run.");
  }

  private static boolean works(Summary summary) {
    return summary.measured() && summary.worst() != Status.FAILED;
  }

  private static String headline(int working, int all) {
    return working == all
        ? "Every variant works here, " + all + " of " + all + ". An acknowledged write survives:"
        : working + " of " + all + " variants work here. An acknowledged write survives:";
  }

  /** Groups the names by guarantee, strongest first. */
  private static Map<Guarantee, Set<String>> byGuarantee(List<Summary> working) {
    Map<Guarantee, Set<String>> names = new TreeMap<>(Comparator.reverseOrder());
    for (Summary summary : working) {
      names.computeIfAbsent(summary.point().guarantee(), _ -> new TreeSet<>()).add(name(summary));
    }
    return names;
  }

  private static Set<String> names(List<Summary> summaries) {
    return summaries.stream().map(WorkingVariants::name).collect(Collectors.toSet());
  }

  private static String name(Summary summary) {
    return summary.point().variantWithQuorum();
  }
}
