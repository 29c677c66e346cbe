package org.ackmark.results.calibration;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.ackmark.results.Arm;
import org.ackmark.results.Observation;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.compare.ChangeKind;
import org.ackmark.results.compare.Effect;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.compare.PairedComparison;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.summary.Groups;

/**
 * Measures how often the regression check reaches the correct verdict. The input is one long
 * benchmark run of builds whose true performance differences are known. The long run is split and
 * resampled into many runs of normal length. Each of these is evaluated exactly as a user's run
 * would be. Pure and thread-safe.
 *
 * <p>The tolerance margin must be calibrated on a different run. Otherwise the check would be
 * tested on the data that it was tuned for.
 */
public final class InstrumentCheck {
  private final StoredRun stored;
  private final Run ended; // each piece counts as a complete run of its own
  private final List<List<Observation>> blocks;
  private final int length;
  private final Margins margins;

  /**
   * The result for one arm.
   *
   * @param lowPercent lower end of its interval; absent if it has none
   * @param highPercent upper end of its interval; absent if it has none
   * @param blocks blocks of one comparison
   * @param disjoint the verdicts of the disjoint pieces
   * @param drawn the verdicts of the resampled runs
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Checked(
      String arm,
      Arm.Role role,
      double effectPercent,
      Double lowPercent,
      Double highPercent,
      int blocks,
      Tally disjoint,
      Tally drawn) {}

  /** The number of comparisons with each verdict, and of those without one. */
  public record Tally(int comparisons, Map<ChangeKind, Integer> verdicts, int noVerdict) {
    public Tally {
      verdicts = Map.copyOf(verdicts);
    }

    /** Returns the share of comparisons with that verdict, from 0 to 1. */
    public double share(ChangeKind verdict) {
      return (double) verdicts.getOrDefault(verdict, 0) / comparisons;
    }
  }

  /** Creates a check; throws IllegalArgumentException without blocks for two comparisons. */
  public InstrumentCheck(StoredRun stored, int blocksEach, Margins margins) {
    this.stored = stored;
    this.ended = stored.run().ended(RunStatus.COMPLETE, null, stored.run().startedAt());
    this.length = blocksEach;
    this.margins = margins;
    var byBlock = new TreeMap<>(Groups.by(stored.observations(), Observation::block));
    this.blocks = List.copyOf(byBlock.values());
    if (blocksEach < 2 || blocks.size() < 2 * blocksEach) {
      throw new IllegalArgumentException(
          "blocks=%s in run=%s, blocksEach=%s: blocksEach must be at least 2 and at most half the number of blocks"
              .formatted(blocks.size(), stored.run().id(), blocksEach));
    }
  }

  /** Checks the controls and candidates of the run; the seed decides which blocks are drawn. */
  public List<Checked> check(int draws, long seed) {
    return stored.run().arms().stream()
        .filter(arm -> arm.role() != Arm.Role.BASE)
        .map(arm -> checked(arm, draws, seed))
        .toList();
  }

  private Checked checked(Arm arm, int draws, long seed) {
    Effect whole =
        PairedComparison.of(stored, arm, margins).judged().stream()
            .filter(effect -> effect.effectPercent() != null)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "arm=%s, no measurement block has valid results for both this build and the base build"
                        .formatted(arm.name())));
    return new Checked(
        arm.name(),
        arm.role(),
        whole.effectPercent(),
        whole.lowPercent(),
        whole.highPercent(),
        length,
        tally(arm, pieces()),
        tally(arm, drawn(draws, seed)));
  }

  private List<int[]> pieces() {
    return IntStream.range(0, blocks.size() / length)
        .mapToObj(piece -> IntStream.range(piece * length, (piece + 1) * length).toArray())
        .toList();
  }

  private List<int[]> drawn(int draws, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return IntStream.range(0, draws)
        .mapToObj(_ -> random.ints(length, 0, blocks.size()).toArray())
        .toList();
  }

  private Tally tally(Arm arm, List<int[]> choices) {
    Map<ChangeKind, Integer> verdicts = new EnumMap<>(ChangeKind.class);
    choices.parallelStream()
        .map(chosen -> PairedComparison.of(run(chosen), arm, margins).verdict())
        .filter(Objects::nonNull)
        .toList()
        .forEach(verdict -> verdicts.merge(verdict, 1, Integer::sum));
    int given = verdicts.values().stream().mapToInt(Integer::intValue).sum();
    return new Tally(choices.size(), verdicts, choices.size() - given);
  }

  private StoredRun run(int[] chosen) {
    List<Observation> observations = new ArrayList<>();
    for (int block = 0; block < chosen.length; block++) {
      for (Observation observation : blocks.get(chosen[block])) {
        observations.add(observation.withBlock(block));
      }
    }
    return new StoredRun(stored.path(), ended, stored.environment(), observations, stored.torn());
  }
}
