package org.ackmark.results.judge.crash;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.ackmark.results.model.Checks;

/**
 * The disk contents after a crash in which a log violated its durability guarantee. The failure is
 * reduced to a minimal case, and this record holds everything needed to reproduce it. Immutable.
 *
 * @param crashClass the kind of crash
 * @param found the failure, in one sentence
 * @param lsn the first record that is missing or wrong; absent if none is known
 * @param position the crash point in the recording, such as {@code epoch 12, write 340}
 * @param kept the unflushed writes that the device kept; absent if unknown
 * @param dropped the unflushed writes that the device dropped or tore; absent if unknown
 * @param replay the command that reproduces the state
 * @param diagnosis why it violated the guarantee; absent if that was not examined
 * @param group the failures of a third-party log that it stands for; otherwise absent. Since 1.7
 */
@RecordBuilder
public record FailingState(
    String variant,
    CrashClass crashClass,
    String fileSystem,
    String found,
    Long lsn,
    String position,
    String kept,
    String dropped,
    String replay,
    Diagnosis diagnosis,
    Group group)
    implements FailingStateBuilder.With {

  /** Failures with one symptom; {@code known} says whether the user has accepted them. */
  public record Group(String name, boolean known) {}

  public FailingState {
    Checks.text("variant", variant);
    Checks.present("crashClass", crashClass);
    Checks.text("fileSystem", fileSystem);
    Checks.text("found", found);
    Checks.text("position", position);
    Checks.text("replay", replay);
  }

  /** Returns a copy with a diagnosis. */
  public FailingState with(Diagnosis why) {
    return withDiagnosis(why);
  }

  public boolean of(CrashRow row) {
    return variant.equals(row.log().variant())
        && crashClass == row.crashClass()
        && fileSystem.equals(row.fileSystem());
  }

  /** Returns whether it belongs to no group that the user has accepted. */
  public boolean fails() {
    return group == null || !group.known;
  }
}
