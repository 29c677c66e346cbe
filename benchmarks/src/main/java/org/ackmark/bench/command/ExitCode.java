package org.ackmark.bench.command;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.machine.DirectoryException;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunStatus;

public enum ExitCode {
  OK(0),
  /** A regression was confirmed, or an objective is not met. */
  NOT_MET(1),
  /** A usage error: an invalid option, profile, directory or file. */
  USAGE(2),
  /** The data allow no conclusion, or the runs can't be compared. */
  INCONCLUSIVE(3),
  REFUSED(4),
  /** A benchmark failed, or missed its rate. */
  FAILED(5),
  /** Acknowledged data was lost in violation of the durability guarantee. */
  DATA_LOST(6),
  /** Stopped by Ctrl-C; the results so far are saved. */
  INTERRUPTED(130);

  private final int code;

  ExitCode(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** Returns the code of a verdict, given the code with which its command reports a failure. */
  public static ExitCode of(Verdict verdict, ExitCode failed) {
    return switch (verdict) {
      case Verdict.Passed _ -> OK;
      case Verdict.Failed _ -> failed;
      case Verdict.NotJudged _ -> INCONCLUSIVE;
    };
  }

  /** Returns the code of a command that ends with an exception. */
  public static ExitCode of(Exception e) {
    return switch (e) {
      case UsageException _, DirectoryException _, ResultsException _ -> ExitCode.USAGE;
      case NoSuchFileException _, AccessDeniedException _ -> ExitCode.USAGE;
      case InterruptedException _ -> ExitCode.INTERRUPTED;
      default -> ExitCode.FAILED;
    };
  }

  public static ExitCode of(RunStatus status) {
    return switch (status) {
      case COMPLETE -> OK;
      case INTERRUPTED -> INTERRUPTED;
      case FAILED -> FAILED;
    };
  }

  public static ExitCode of(Outcome objective) {
    return switch (objective) {
      case MET -> OK;
      case INCONCLUSIVE -> INCONCLUSIVE;
      case NOT_MET -> NOT_MET;
    };
  }
}
