package org.ackmark.results.judge.compare;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.judge.verdict.StoredVerdict;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.SchemaVersion;

/**
 * The performance comparison of a candidate build with a base build, stored in {@code
 * compare.json}. Immutable.
 *
 * @param base the reference side
 * @param candidate the side under test
 * @param blocks the number of measurement rounds that were used; when separate runs are compared,
 *     the number of candidate runs
 * @param dropped the measurement rounds that were excluded for all builds
 * @param effects the change in each metric of each benchmark
 * @param controls the changes measured between two copies of the base build; empty if the run had
 *     no second copy
 * @param environment the differences between the two environments, in words
 * @param verdict the overall verdict; absent if nothing can be concluded
 * @param noVerdict why there is no verdict; absent if there is one
 * @param notes caveats for the reader
 * @param guarantee whether the candidate keeps its data; absent if that was not checked. Since 1.2
 */
@RecordBuilder
public record Comparison(
    SchemaVersion schemaVersion,
    int methodVersion,
    String profileName,
    Design design,
    Side base,
    Side candidate,
    Rules rules,
    int blocks,
    List<DroppedBlock> dropped,
    List<Effect> effects,
    List<Effect> controls,
    List<String> environment,
    ChangeKind verdict,
    String noVerdict,
    List<String> notes,
    StoredVerdict guarantee)
    implements ComparisonBuilder.With {
  public static final SchemaVersion SCHEMA = new SchemaVersion(1, 3);

  /** Begins the note that ends with a colon and the command that accepts the candidate. */
  public static final String TO_ACCEPT = "to accept this run as the new reference";

  public Comparison {
    dropped = List.copyOf(dropped);
    effects = List.copyOf(effects);
    controls = List.copyOf(controls);
    environment = List.copyOf(environment);
    notes = List.copyOf(notes);
    if ((verdict == null) == (noVerdict == null)) {
      throw new IllegalArgumentException("exactly one of verdict and noVerdict must be present");
    }
  }

  /** Returns a copy with the verdict on the guarantee. Unless that has passed, the copy can't. */
  public Comparison with(Verdict kept) {
    String withheld =
        switch (kept) {
          case Verdict.Passed _ -> null;
          case Verdict.Failed _ -> "the speed of a log that loses data is not judged";
          case Verdict.NotJudged _ ->
              verdict == ChangeKind.SAME || verdict == ChangeKind.IMPROVED
                  ? "the candidate is no slower, but its guarantee was not judged"
                  : null;
        };
    return with()
        .verdict(withheld == null ? verdict : null)
        .noVerdict(withheld == null ? noVerdict : withheld)
        .guarantee(StoredVerdict.of(kept))
        .build();
  }

  /**
   * Returns the outcome for a build. A benchmark that the candidate lacks overrides any verdict.
   */
  public Outcome outcome() {
    if (guarantee != null && guarantee.verdict() == StoredVerdict.Kind.FAILED) {
      return Outcome.BROKEN;
    }
    boolean failed = judged().stream().anyMatch(effect -> effect.failure() != null);
    return failed ? Outcome.FAILED : Outcome.of(verdict);
  }

  /** Returns a copy that fails, with these effects in place of its own; itself for none. */
  public Comparison withRegressions(List<Effect> open) {
    Map<Point, Effect> byPoint = new HashMap<>();
    open.forEach(it -> byPoint.put(it.point(), it));
    List<Effect> all =
        effects.stream()
            .map(it -> it.primary() ? byPoint.getOrDefault(it.point(), it) : it)
            .toList();
    return open.isEmpty()
        ? this
        : with().effects(all).verdict(ChangeKind.REGRESSED).noVerdict(null).build();
  }

  /** Returns a copy with these notes before its own. */
  public Comparison withFirstNotes(List<String> first) {
    return withNotes(Stream.concat(first.stream(), notes.stream()).toList());
  }

  /** Returns a copy with these notes after its own. */
  Comparison withLastNotes(List<String> last) {
    return withNotes(Stream.concat(notes.stream(), last.stream()).toList());
  }

  /** Returns the names of its benchmarks. */
  public RowNames names() {
    return new RowNames(judged().stream().map(Effect::point).toList());
  }

  public List<Effect> judged() {
    return effects.stream().filter(Effect::primary).toList();
  }
}
