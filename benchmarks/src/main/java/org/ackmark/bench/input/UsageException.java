package org.ackmark.bench.input;

/** Signals invalid user input, such as an unknown name. The message is one sentence. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String sentence) {
    super(sentence);
  }

  /** Creates the exception for a mistake in a file. The message begins with the source location. */
  public UsageException(SourceLocation place, String sentence) {
    super(place + ": " + sentence);
  }

  /** Creates the exception with a cause, which {@code --verbose} shows. */
  public UsageException(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
