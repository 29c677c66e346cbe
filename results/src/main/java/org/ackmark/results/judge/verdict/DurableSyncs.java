package org.ackmark.results.judge.verdict;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;

/**
 * Reads from the doctor's findings, live or stored, whether syncs reach a durable device on the
 * machine that measures and on the host of every follower.
 */
public final class DurableSyncs {
  /** The check that warns if syncs are dropped. */
  public static final String REACH = "D14";

  /** The check that warns if it is unknown where syncs end. Older runs do not have it. */
  public static final String FOLLOWED = "D40";

  /** The title with which {@link #REACH} passes. It has others if nothing is known. */
  public static final String REACHED = "syncs reach the device";

  private enum Needed implements Evidence {
    EXAMINATION,
    PATH,
    TRIAL
  }

  private DurableSyncs() {}

  /** One host that drops syncs decides, even if nothing is known of another. */
  public static Verdict of(List<Finding> findings) {
    Optional<Finding> dropped = problem(findings, REACH);
    if (dropped.isPresent()) {
      return new Verdict.Failed(seen(dropped.get()));
    }
    List<String> followers =
        findings.stream().map(Finding::node).filter(Objects::nonNull).distinct().toList();
    String tried =
        followers.isEmpty()
            ? reach(findings, null).map(DurableSyncs::seen).orElse(REACHED)
            : "%s on this machine and on %s".formatted(REACHED, String.join(", ", followers));
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case EXAMINATION -> problem(findings, Finding.NOT_EXAMINED).map(DurableSyncs::gapOf);
              case PATH -> problem(findings, FOLLOWED).map(DurableSyncs::gapOf);
              case TRIAL ->
                  untried(findings, null)
                      .or(() ->
                          followers.stream()
                              .flatMap(node -> untried(findings, node).stream())
                              .findFirst());
            },
        tried);
  }

  /** Returns why an answer can't rely on syncs; empty if it can. */
  public static Optional<Gap> gap(List<Finding> findings) {
    return switch (of(findings)) {
      case Verdict.Passed _ -> Optional.empty();
      case Verdict.NotJudged(Gap gap) -> Optional.of(gap);
      case Verdict.Failed _ -> problem(findings, REACH).map(DurableSyncs::gapOf);
    };
  }

  private static Optional<Gap> untried(List<Finding> findings, String node) {
    return Gap.unless(
        reach(findings, node).isPresent(),
        "nothing shows that syncs reach a durable device" + (node == null ? "" : " on " + node),
        "repeat the run");
  }

  /** Returns the finding that syncs reach a follower's device, or with null this machine's. */
  private static Optional<Finding> reach(List<Finding> findings, String node) {
    return findings.stream()
        .filter(f -> f.fact() == Finding.Fact.SYNCS_REACH_DEVICE && Objects.equals(f.node(), node))
        .findFirst();
  }

  private static Optional<Finding> problem(List<Finding> findings, String id) {
    return findings.stream()
        .filter(f -> f.id().equals(id) && f.severity() != Severity.OK)
        .findFirst();
  }

  private static Gap gapOf(Finding problem) {
    return new Gap(seen(problem), problem.fix());
  }

  private static String seen(Finding finding) {
    return finding.title() + " (" + finding.evidence() + ")";
  }
}
