package org.ackmark.bench.job;

import org.ackmark.bench.command.ExitCode;

/** Ends a job for another reason than its verdict. The summary shows the message to everybody. */
final class JobFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int code;

  /** Takes the exit code of the job, which may be that of a program that it started. */
  JobFailure(int code, String sentence) {
    super(sentence);
    this.code = code;
  }

  /** Returns a failure that is not the fault of the settings. */
  static JobFailure of(String sentence) {
    return new JobFailure(ExitCode.FAILED.code(), sentence);
  }

  int code() {
    return code;
  }
}
