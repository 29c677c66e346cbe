package org.ackmark.bench.systems;

import org.ackmark.results.judge.systems.SettingLoss;

/**
 * How urgently a storage system setting needs more crash tests. The constants are ordered from
 * highest priority to lowest.
 */
enum RunPriority {
  HARDLY_TRIED,
  /** It has lost nothing so far, which takes many runs to be conclusive. */
  LOST_NOTHING,
  /** It has lost no more than a documented limit, which another run may exceed. */
  WITHIN_A_LIMIT,
  /** It is known to lose data; more runs only show how often. */
  LOSING;

  private static final int FEW_RUNS = 3;

  static RunPriority of(SettingLoss loss) {
    if (loss.runs().size() < FEW_RUNS) {
      return HARDLY_TRIED;
    }
    if (loss.keptAcknowledged()) {
      return LOST_NOTHING;
    }
    return loss.documented().bound().isLimited() && !loss.isBeyondDocumented()
        ? WITHIN_A_LIMIT
        : LOSING;
  }
}
