package org.ackmark.quorum.register;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.quorum.net.NodeId;

/** Performs read repair: sends the newest value found by a quorum read to the stale replicas. */
final class Repair {
  private static final RegisterMessage.Stored HOLDS = new RegisterMessage.Stored();

  private final CoordinatorContext means;
  private final ReadRepair kind;
  private final int copies;
  private final HedgeDelay hedge;

  /** A read that must wait returns when this many copies of the value exist. */
  Repair(CoordinatorContext means, ReadRepair kind, int copies) {
    this.means = means;
    this.kind = kind;
    this.copies = copies;
    this.hedge = HedgeDelay.of(means.options().hedging());
  }

  static Repair of(CoordinatorContext means) {
    return new Repair(means, means.options().repair(), means.options().quorum().w());
  }

  /**
   * Called when enough replicas have answered. If enough of them already hold the newest value,
   * stale replicas are repaired asynchronously.
   *
   * @return completes when the read may return; fails when the read must fail
   */
  CompletionStage<Void> repair(Reading reading, long deadlineNs) {
    List<NodeId> holders = reading.holders();
    int needed =
        switch (kind) {
          case NONE, ASYNC -> 0;
          case BLOCKING -> Math.min(copies, reading.answers().size());
          case WRITE_BACK -> copies;
        };
    if (holders.size() >= needed || reading.newest().tag().equals(Tag.NONE)) {
      reading.answers().forEach((replica, held) -> repairUnawaited(reading, replica, held));
      return CompletableFuture.completedStage(null);
    }
    return new Round<>(means, Phase.WRITE_BACK, RegisterMessage.Stored.class, needed)
        .knowing(holders, HOLDS, reading.losses())
        .ask(reading.store(), targets(reading), hedge, deadlineNs)
        .thenApply(answers -> null);
  }

  /** Replicas that answered come first, because they are known to be up. */
  private List<NodeId> targets(Reading reading) {
    List<NodeId> targets = new ArrayList<>(reading.stale());
    if (kind == ReadRepair.WRITE_BACK) {
      means.options().replicas().stream()
          .filter(replica -> !reading.answers().containsKey(replica))
          .forEach(targets::add);
    }
    return targets;
  }

  /** Sends the newer value to a replica whose answer is stale. Also called for late answers. */
  void repairUnawaited(Reading reading, NodeId replica, RegisterMessage.Held held) {
    if (kind != ReadRepair.NONE && reading.isStale(held)) {
      means.members().send(replica, reading.store(), (_, _) -> {});
    }
  }
}
