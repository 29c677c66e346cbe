package org.ackmark.bench.systems;

import org.ackmark.results.systems.SettingLoss;

/** How much another run would add to what is known of a setting; the most first. */
enum Urgency {
  HARDLY_TRIED,
  /** Only many runs make "nothing" a result. */
  LOST_NOTHING,
  /** It has lost no more than a documented limit, which another run may exceed. */
  WITHIN_A_LIMIT,
  /** Its loss is shown; more runs only tell how often it happens. */
  LOSING;

  private static final int FEW_RUNS = 3;

  static Urgency of(SettingLoss loss) {
    if (loss.runs().size() < FEW_RUNS) {
      return HARDLY_TRIED;
    }
    if (loss.keptAcknowledged()) {
      return LOST_NOTHING;
    }
    return loss.documented().limits() && !loss.isBeyondDocumented() ? WITHIN_A_LIMIT : LOSING;
  }
}
