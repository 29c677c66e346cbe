package org.ackmark.results.model;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.OptionalInt;

/**
 * Thrown when a result file cannot be read or written. The message is one line that names the file,
 * the line if known, and the problem; it needs no stack trace.
 */
public final class ResultsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final int line;
  private final String problem;

  public ResultsException(Path file, String problem) {
    this(file, 0, problem, null);
  }

  /** Creates an exception for a line of a file, counted from 1. */
  public ResultsException(Path file, int line, String problem) {
    this(file, line, problem, null);
  }

  /** Creates an exception with a cause; line 0 means the file as a whole. */
  public ResultsException(Path file, int line, String problem, Throwable cause) {
    super(message(file, line, problem), cause);
    this.file = file.toString();
    this.line = line;
    this.problem = problem;
  }

  public static ResultsException unreadable(Path file, IOException cause) {
    boolean plain = cause instanceof NoSuchFileException || cause instanceof AccessDeniedException;
    String problem = (plain ? "" : "cannot be read: ") + Reason.withoutFile(cause);
    return new ResultsException(file, 0, problem, cause);
  }

  public static ResultsException unwritable(Path file, IOException cause) {
    String problem =
        "cannot be written: "
            + (cause instanceof NoSuchFileException
                ? "no such directory"
                : Reason.withoutFile(cause));
    return new ResultsException(file, 0, problem, cause);
  }

  /** Returns the message with the name of the file instead of its path. */
  public String shortMessage() {
    return message(file().getFileName(), line, problem);
  }

  private static String message(Path file, int line, String problem) {
    return file + (line > 0 ? ":" + line : "") + ": " + problem;
  }

  /** Returns whether the file does not exist. People may leave files out when they share a run. */
  public boolean isOfMissingFile() {
    return getCause() instanceof NoSuchFileException;
  }

  public Path file() {
    return Path.of(file);
  }

  /** Returns the line, counted from 1; empty if the problem is with the file as a whole. */
  public OptionalInt line() {
    return line > 0 ? OptionalInt.of(line) : OptionalInt.empty();
  }

  public String problem() {
    return problem;
  }
}
