package org.ackmark.results.judge.tradeoff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.ackmark.results.model.Labelled;

/**
 * How many machines may fail at once while nothing is lost and a leader can start. They may stay
 * away, or reboot without their unsynced data. Immutable.
 *
 * @param loss what the tests say about that claim; 0 machines need no test
 * @param ifOneFails what a single failure does if none is tolerated; null if one is, or that is
 *     untested
 */
public record MayFail(int machines, @JsonIgnore RowLoss loss, Effect ifOneFails) {
  /** Why a machine must not fail. */
  public enum Effect implements Labelled {
    /** Acknowledged writes can be lost. */
    LOSS,
    /** Nothing is lost, but writes stop until the machine is back. */
    STOP
  }

  MayFail(int machines, RowLoss loss) {
    this(machines, loss, null);
  }

  @JsonProperty
  public RowLoss.Check check() {
    return loss.check();
  }

  /** Returns the text of its cell. */
  public String label() {
    return check() == RowLoss.Check.CONFIRMED
        ? machines + (ifOneFails == null ? "" : " (" + ifOneFails.label() + ")")
        : loss.label();
  }
}
