package org.ackmark.bench.input;

/**
 * A profile, an override or a filter is wrong. The message is one sentence that tells the user what
 * to correct, after the file, line and column if there are any.
 */
public final class ProfileException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ProfileException(String sentence) {
    super(sentence);
  }

  public ProfileException(Place place, String sentence) {
    super(place + ": " + sentence);
  }
}
