package org.ackmark.results.model;

/** The signs that qualify a row or a value. Each has the same meaning in every command. */
public enum Mark {
  /** The value is shown, but do not rely on it. */
  UNRELIABLE("~"),
  /** The log did not keep up with the offered rate. */
  MISSED_RATE("<"),
  /** The throughput dropped over time. */
  DROPPED("v"),
  /** More was lost than the guarantee allows. */
  BROKEN("x"),
  /** A measurement or a control test failed, so its result is missing. */
  FAILED("!"),
  /** A measurement did not run. */
  SKIPPED("-");

  private final String sign;

  Mark(String sign) {
    this.sign = sign;
  }

  public String sign() {
    return sign;
  }

  /** Returns the sign if the condition holds, and otherwise an empty text. */
  public String when(boolean condition) {
    return condition ? sign : "";
  }

  /** Returns the note that explains this sign below a table. */
  public String note(String text) {
    return sign + " " + text;
  }
}
