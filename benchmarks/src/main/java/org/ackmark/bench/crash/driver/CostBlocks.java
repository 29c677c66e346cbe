package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.CommandName;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.json.Redactor;

/**
 * Measures the cost of a driver's commits in blocks. Each observation has new files and a new
 * process, so that blocks are independent samples. Immutable.
 *
 * @param against another build of the driver, which is measured twice in each block as the base
 * @param eachNs the time of one observation from its first acknowledgement, warm-up included
 */
public record CostBlocks(Driver driver, Optional<Driver> against, int blocks, long eachNs) {
  /** Raise it if the meaning of a measured value changes, to start new baselines. */
  private static final int METHOD_VERSION = 1;

  public CostBlocks {
    Checks.atLeast(1, "blocks", blocks);
  }

  /** A build and its turn in each block; {@code arm} is null if there is only one build. */
  private record Turn(Arm arm, Driver driver) {
    static Turn of(String name, Arm.Role role, Driver driver) {
      // Two builds may differ only in their directories, which a label leaves out.
      String build =
          CommandName.isListed(driver.command())
              ? Redactor.ofDirectories().redact(driver.command()) // as stored, for --resume
              : CommandName.program(driver.command())
                  + " #"
                  + Fingerprint.shortHash(driver.command());
      return new Turn(new Arm(name, role, build, null), driver);
    }
  }

  /** Returns the compared builds; none if there is only one. */
  public List<Arm> arms() {
    return against.isEmpty() ? List.of() : turns().stream().map(Turn::arm).toList();
  }

  /** Returns the planned time, without that for preparing the files. */
  public long timeNs() {
    return eachNs * blocks * turns().size();
  }

  /** Returns what runs must share to be compared. It does not depend on where the driver lies. */
  public Map<String, Object> profile() {
    String command = Fingerprint.hash(driver.label());
    return Map.of("method", METHOD_VERSION, "driver", command, "observationNs", eachNs);
  }

  /**
   * Measures all blocks, and blocks meanwhile.
   *
   * @param folder new directory for the files, which is deleted
   * @param measured receives each observation as soon as it has ended
   * @return all blocks of {@link #driver} as one observation
   * @throws UsageException if a driver fails
   */
  public Observation measure(Path folder, Consumer<Observation> measured)
      throws IOException, InterruptedException {
    Timer<Turn> timer =
        (turn, block, position) -> {
          CostTrial.Result trial = timed(turn, folder);
          measured.accept(observation(trial, turn.arm, block, position));
          return Optional.of(trial.commits());
        };
    Turn own = turns().stream().filter(turn -> !isBase(turn.arm)).findFirst().orElseThrow();
    return TimedCommits.sum(inTurns(turns(), blocks, timer).get(own)).observation(driver);
  }

  /** Times one driver in one block, and returns empty if it is to get no further turn. */
  public interface Timer<T> {
    Optional<TimedCommits> time(T driver, int block, int position)
        throws IOException, InterruptedException;
  }

  /** Times each driver once in each block, and returns the blocks of those that lasted. */
  public static <T> Map<T, List<TimedCommits>> inTurns(List<T> drivers, int blocks, Timer<T> timer)
      throws IOException, InterruptedException {
    List<T> order = new ArrayList<>(drivers);
    Map<T, List<TimedCommits>> timed = new HashMap<>();
    for (int block = 0; block < blocks; block++) {
      for (T each : List.copyOf(order)) {
        timer
            .time(each, block, order.indexOf(each))
            .ifPresentOrElse(
                timed.computeIfAbsent(each, _ -> new ArrayList<>())::add, () -> order.remove(each));
      }
      Collections.rotate(order, 1); // each driver gets each position equally often
    }
    timed.keySet().retainAll(order);
    return timed;
  }

  private Observation observation(CostTrial.Result trial, Arm arm, int block, int position) {
    // The number of operations in flight is a result, so it must not identify the point.
    ObservationBuilder observation =
        Observation.of(TimedCommits.point(driver, 1), block, position)
            .arm(arm == null ? null : arm.name())
            .knobs(TimedCommits.knobs(driver))
            .metric(CountedSyncs.MAX_IN_FLIGHT, trial.commits().maxInFlight());
    if (trial.syncsPerCommit().isPresent()) {
      observation
          .metric(Metric.DEVICE_SYNCS_PER_COMMIT, trial.syncsPerCommit().get())
          .metric(Metric.OWN_SYNCS, trial.ownSyncs() ? 1 : 0);
    }
    return trial.commits().observation(observation);
  }

  private CostTrial.Result timed(Turn turn, Path folder) throws IOException, InterruptedException {
    try {
      return new CostTrial(turn.driver, folder, eachNs, Optional.empty()).run();
    } catch (UsageException e) {
      throw isBase(turn.arm) ? new UsageException("--against: " + e.getMessage(), e) : e;
    }
  }

  private static boolean isBase(Arm arm) {
    return arm != null && arm.role() != Arm.Role.CANDIDATE;
  }

  private List<Turn> turns() {
    return against
        .map(base ->
            List.of(
                Turn.of("base", Arm.Role.BASE, base),
                Turn.of("candidate", Arm.Role.CANDIDATE, driver),
                Turn.of("base-again", Arm.Role.CONTROL, base)))
        .orElse(List.of(new Turn(null, driver)));
  }
}
