package org.ackmark.results.verdict;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.Finding;
import org.ackmark.results.Finding.Severity;

/** Reads from the doctor's findings, live or stored, whether syncs reach a durable device. */
public final class DurableSyncs {
  /** The check that warns if syncs are dropped. */
  public static final String REACH = "D14";

  /** The check that warns if it is unknown where syncs end. Older runs do not have it. */
  public static final String FOLLOWED = "D40";

  /** The title with which {@link #REACH} passes. It has others if nothing is known. */
  public static final String REACHED = "syncs reach the device";

  private enum Needed implements Evidence {
    PATH,
    TRIAL
  }

  private DurableSyncs() {}

  public static Verdict of(List<Finding> findings) {
    Optional<Finding> reach = find(findings, REACH);
    String seen = reach.map(f -> f.title() + " (" + f.evidence() + ")").orElse(REACHED);
    if (reach.filter(f -> f.severity() != Severity.OK).isPresent()) {
      return new Verdict.Failed(seen);
    }
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case PATH ->
                  find(findings, FOLLOWED)
                      .filter(f -> f.severity() != Severity.OK)
                      .map(f -> new Gap(f.title() + " (" + f.evidence() + ")", f.fix()));
              case TRIAL ->
                  Gap.unless(
                      reach.filter(f -> f.title().equals(REACHED)).isPresent(),
                      "nothing shows that syncs reach a durable device",
                      "repeat the run");
            },
        seen);
  }

  /** Returns why an answer can't rely on syncs; empty if it can. */
  public static Optional<Gap> gap(List<Finding> findings) {
    return switch (of(findings)) {
      case Verdict.Passed _ -> Optional.empty();
      case Verdict.NotJudged(Gap gap) -> Optional.of(gap);
      case Verdict.Failed(String why) -> find(findings, REACH).map(f -> new Gap(why, f.fix()));
    };
  }

  private static Optional<Finding> find(List<Finding> findings, String id) {
    return findings.stream().filter(finding -> finding.id().equals(id)).findFirst();
  }
}
