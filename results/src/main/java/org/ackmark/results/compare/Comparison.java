package org.ackmark.results.compare;

import java.util.List;
import org.ackmark.results.SchemaVersion;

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
 */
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
    List<String> notes) {
  public static final SchemaVersion SCHEMA = new SchemaVersion(1, 1);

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

  /**
   * Returns the outcome for a build. A benchmark that the candidate lacks overrides any verdict.
   */
  public Outcome outcome() {
    boolean failed = judged().stream().anyMatch(effect -> effect.failure() != null);
    return failed ? Outcome.FAILED : Outcome.of(verdict);
  }

  public List<Effect> judged() {
    return effects.stream().filter(Effect::primary).toList();
  }
}
