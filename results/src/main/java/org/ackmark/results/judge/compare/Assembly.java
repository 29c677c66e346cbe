package org.ackmark.results.judge.compare;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.StoredRun;

/**
 * Assembles the comparison of two sides, whatever the source of their effects.
 *
 * @param run the run that measured the candidate
 * @param wrongBuild why the effects are not those of the candidate build; empty if they are
 */
record Assembly(Run run, Side base, Side candidate, int blocks, Optional<Gap> wrongBuild) {
  /** Takes runs that were made at different times. */
  static Assembly of(RunValues base, RunValues candidate) {
    List<StoredRun> runs = candidate.stored();
    Optional<Gap> wrongBuild =
        Gap.unless(
            runs.stream().allMatch(each -> each.run().arms(Arm.Role.CANDIDATE).isEmpty()),
            "the candidate run measured several builds, and only its base build was compared",
            "compare that run by itself, without a baseline");
    return new Assembly(
        runs.getFirst().run(), base.side(), candidate.side(), runs.size(), wrongBuild);
  }

  /**
   * Returns the comparison with its {@link Overall} verdict, whose advice is its only note.
   *
   * @param obstacle why there is no verdict; null if nothing rules one out
   */
  Comparison comparison(
      Design design,
      List<Effect> primaries,
      List<Effect> secondaries,
      List<Effect> controls,
      String obstacle) {
    Overall overall = Overall.of(primaries, controls, run, wrongBuild);
    return ComparisonBuilder.builder()
        .schemaVersion(Comparison.SCHEMA)
        .methodVersion(run.methodVersion())
        .profileName(run.profileName())
        .design(design)
        .base(base)
        .candidate(candidate)
        .rules(Rules.STANDARD)
        .blocks(blocks)
        .dropped(List.of())
        .effects(Stream.concat(primaries.stream(), secondaries.stream()).toList())
        .controls(controls)
        .environment(List.of())
        .verdict(obstacle == null ? overall.verdict() : null)
        .noVerdict(obstacle)
        .notes(Stream.ofNullable(overall.advice()).toList())
        .build();
  }
}
