package org.ackmark.results.judge.crash;

import org.ackmark.results.model.Checks;

/**
 * A control experiment that validates the crash test itself, using a crash whose correct result is
 * known in advance. If the actual result differs, other tests with this kind of crash cannot be
 * trusted. Immutable.
 *
 * @param name such as {@code lying flush}
 * @param crashClass the kind of crash that it validates
 * @param intended the expected result, such as {@code sync loses records or does not start}
 */
public record CrashControl(
    String name,
    CrashClass crashClass,
    String fileSystem,
    String intended,
    String seen,
    boolean asIntended) {
  public CrashControl {
    Checks.text("name", name);
    Checks.present("crashClass", crashClass);
    Checks.text("fileSystem", fileSystem);
    Checks.text("intended", intended);
    Checks.text("seen", seen);
  }

  /** Returns whether this control applies to the row's kind of crash and file system. */
  public boolean vouchesFor(CrashRow row) {
    return crashClass == row.crashClass() && fileSystem.equals(row.fileSystem());
  }
}
