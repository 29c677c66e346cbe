package org.ackmark.quorum.register;

import java.util.List;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;

/**
 * The coordinator's side of hinted handoff. If a replica does not acknowledge a write in time, this
 * class sends the write to a fallback node for later delivery. It does so even if the client's
 * write has already completed.
 */
record Hinting(CoordinatorContext means) {
  private static final RegisterMessage.Stored AS_GOOD_AS_STORED = new RegisterMessage.Stored();

  /** Must be called before the write is sent. */
  void watch(RegisterMessage.Store store, Round<RegisterMessage.Stored> round) {
    Handoff handoff = means.options().handoff();
    if (handoff.mode() == Handoff.Mode.NONE) {
      return;
    }
    if (handoff.mode() == Handoff.Mode.SLOPPY) {
      round.allowSubstitutes();
    }
    means.timer().schedule(handoff.delay().toNanos(), () -> leaveHints(store, round));
  }

  private void leaveHints(RegisterMessage.Store store, Round<RegisterMessage.Stored> round) {
    List<NodeId> missing =
        means.options().replicas().stream()
            .filter(replica -> !round.hasAnswered(replica))
            .filter(replica -> !means.members().ask(known -> known.isMismatched(replica)))
            .toList();
    for (int i = 0; i < missing.size(); i++) {
      try {
        leaveHint(store, round, missing.get(i), i);
      } catch (MessageTooLargeException e) {
        // the write fits into a message, but not together with the name of this replica
      }
    }
  }

  private void leaveHint(
      RegisterMessage.Store store, Round<RegisterMessage.Stored> round, NodeId replica, int place) {
    Handoff handoff = means.options().handoff();
    List<NodeId> fallbacks = handoff.fallbacks();
    boolean counts = handoff.mode() == Handoff.Mode.SLOPPY && place < fallbacks.size();
    Network.ReplyListener listener =
        (from, reply) -> {
          if (counts
              && reply instanceof RegisterMessage.HintStored stored
              && stored.level().compareTo(means.options().quorum().level()) >= 0) {
            round.answered(replica, AS_GOOD_AS_STORED, means.members().losses());
          }
        };
    NodeId fallback = fallbacks.get(place % fallbacks.size());
    var hint = new RegisterMessage.StoreHint(replica, store);
    means.network().send(means.self(), fallback, hint, listener);
  }
}
