package org.ackmark.bench.input;

/** The user's mistake, such as a name that does not exist. The message is one sentence. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String sentence) {
    super(sentence);
  }

  /** Creates the exception for a mistake in a file. The message begins with its place. */
  public UsageException(Place place, String sentence) {
    super(place + ": " + sentence);
  }

  /** Creates the exception with the one that it explains, which {@code --verbose} shows. */
  public UsageException(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
