package org.ackmark.results.compare;

import java.util.List;
import org.ackmark.results.SchemaVersion;

/**
 * The performance comparison of a candidate build with a base build, stored in {@code
 * compare.json}. Immutable.
 *
 * @param base the reference side
 * @param candidate the side under test
 * @param blocks the number of blocks, or of the candidate's sessions, that were used
 * @param dropped blocks that were excluded for all arms
 * @param effects one for each point and metric
 * @param controls the effects of the base against itself; empty without a control arm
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
    Verdict verdict,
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
