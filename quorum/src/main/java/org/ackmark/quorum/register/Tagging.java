package org.ackmark.quorum.register;

import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.wal.store.Bytes;

/**
 * The strategy by which a register coordinator chooses the version tag of its next write. Never
 * blocks.
 */
@FunctionalInterface
interface Tagging {
  /** Returns a tag that this coordinator has never used before. */
  CompletionStage<Tag> next(Bytes key, long deadlineNs);

  static Tagging of(CoordinatorContext means, TagGenerator guard) {
    return switch (means.options().protocol()) {
      case LWW -> byClock(means, guard);
      case ABD -> byQuery(means, guard, means.options().quorum().r());
    };
  }

  /** Uses the writer's wall clock, whatever tags the replicas hold. */
  static Tagging byClock(CoordinatorContext means, TagGenerator guard) {
    return (key, deadlineNs) ->
        CompletableFuture.completedStage(guard.at(means.timer().wallMicros()));
  }

  /** Uses a tag above the highest one that {@code replicas} replicas hold. */
  static Tagging byQuery(CoordinatorContext means, TagGenerator guard, int replicas) {
    HedgeDelay hedge = HedgeDelay.of(means.options().hedging());
    return (key, deadlineNs) ->
        new Round<>(means, Phase.QUERY_TAG, RegisterMessage.TagHeld.class, replicas)
            .ask(new RegisterMessage.QueryTag(key), means.options().replicas(), hedge, deadlineNs)
            .thenApply(answers ->
                Collections.max(
                    answers.values().stream().map(RegisterMessage.TagHeld::tag).toList()))
            .thenApply(highest -> guard.above(key, highest));
  }
}
