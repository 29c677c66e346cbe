package org.ackmark.results.judge.load;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.limit.Sharing;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/**
 * One measurement at an offered rate, and the rule for whether it sustained that rate and met an
 * objective. It uses only stored data, so a running, a resumed and a stored load agree. Immutable.
 *
 * @param disturbed whether conditions were unusual during the measurement
 */
public record RateTrial(Observation observation, boolean disturbed) {
  /** Neither a compiler nor other processes explain a rate that is missed by this factor. */
  public static final int OVERLOAD_FACTOR = 3;

  /** Returns the trial before its conditions are compared with those of its run. */
  public static RateTrial of(Observation observation) {
    return new RateTrial(observation, false);
  }

  /** Returns the observation's rate; 0 if no rate was tried. */
  public static long ratePerSecond(Observation observation) {
    return (long) observation.point().offeredPerSecond();
  }

  public long ratePerSecond() {
    return ratePerSecond(observation);
  }

  /** Returns the response times; none if the load failed. */
  public Latency response() {
    return observation.response();
  }

  /**
   * Names a follower that did not keep up with the rate. The quorum hides it, but it can't stand in
   * for a machine that fails.
   */
  public Optional<String> laggingFollower() {
    return Stream.ofNullable(observation.hosts())
        .flatMap(List::stream)
        .filter(it -> it.fellBehind(ratePerSecond(), observation.durationNs()))
        .findFirst()
        .map(it ->
            "the follower %s fell behind, by %s records"
                .formatted(it.host(), Quantities.number(Math.round(it.lagRecords()))));
  }

  /** Returns what it shows about its rate. The objective decides only whether a miss is excused. */
  public RateFate fate(Slo slo) {
    return switch (observation.status()) {
      case OK, DISTURBED -> RateFate.SUSTAINED;
      case MISSED -> shared(slo).isPresent() ? RateFate.SHARED_MISS : RateFate.MISSED;
      case FAILED, SKIPPED -> RateFate.NO_RESULT;
    };
  }

  /** Returns whether the rate was sustained and the objective met. */
  public boolean meets(Slo slo) {
    return outcome(slo) == Outcome.MET;
  }

  /**
   * Returns whether the rate was sustained and the objective met. A failed load is inconclusive. So
   * is a miss under disturbed conditions, without one of the hosts, beside a working JIT compiler,
   * or by replicas whose shared machine may explain it.
   */
  public Outcome outcome(Slo slo) {
    return missedBySharing(slo).isPresent() ? Outcome.INCONCLUSIVE : outcomeHere(slo);
  }

  /** Returns what its replicas share, if it missed its rate or objective, and that may be why. */
  public Optional<String> missedBySharing(Slo slo) {
    return shared(slo).filter(_ -> fate(slo).fellBehind() || outcomeHere(slo) == Outcome.NOT_MET);
  }

  private Optional<String> shared(Slo slo) {
    return Sharing.mayExplainMiss(observation, slo.lowestLimitNs());
  }

  private Outcome outcomeHere(Slo slo) {
    Outcome outcome =
        switch (fate(slo)) {
          case SUSTAINED -> slo.outcome(response());
          case SHARED_MISS, MISSED -> Outcome.NOT_MET;
          case NO_RESULT -> Outcome.INCONCLUSIVE;
        };
    boolean cold =
        observation.limit() != null && observation.limit().cause() == Limit.Cause.COMPILER;
    boolean incomplete = HostUse.lostIn(List.of(observation)).isPresent();
    return (disturbed || cold || incomplete) && outcome == Outcome.NOT_MET
        ? Outcome.INCONCLUSIVE
        : outcome;
  }
}
