package org.ackmark.results.tradeoff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How many machines may fail at once while nothing is lost and a leader can start. They may stay
 * away, or reboot without their unsynced data. Immutable.
 *
 * @param loss what the tests say about that claim; 0 machines need no test
 */
public record MayFail(int machines, @JsonIgnore RowLoss loss) {
  @JsonProperty
  public RowLoss.Check check() {
    return loss.check();
  }

  /** Returns the text of its cell. */
  public String label() {
    return check() == RowLoss.Check.CONFIRMED ? Integer.toString(machines) : loss.label();
  }
}
