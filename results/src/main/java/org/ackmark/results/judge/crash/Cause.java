package org.ackmark.results.judge.crash;

import org.ackmark.results.model.Checks;

/**
 * A proved or suspected cause of a crash test failure: a file system call whose effect a crash can
 * undo. Immutable.
 *
 * @param file the file or directory, relative to the tested directory
 * @param call the system call, such as {@code write} or {@code rename}
 * @param sentence a description of the problem, without a full stop and with names in backticks
 * @param proved true if the call's effect is missing after the crash, and there is evidence that
 *     this did the harm
 */
public record Cause(String file, String call, String sentence, boolean proved) {
  public Cause {
    Checks.present("file", file);
    Checks.text("call", call);
    Checks.text("sentence", sentence);
  }
}
