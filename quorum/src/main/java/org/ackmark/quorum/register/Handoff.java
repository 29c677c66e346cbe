package org.ackmark.quorum.register;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.ackmark.quorum.net.NodeId;

/**
 * The settings for hinted handoff. If a replica does not acknowledge a write in time, a fallback
 * node stores the write as a hint and delivers it when the replica is back. A hint message is a few
 * bytes larger than the original write. No hint is stored if that message would exceed the
 * network's size limit.
 *
 * @param mode whether hints are kept, and whether they count towards the write quorum
 * @param fallbacks the nodes that store hints, assigned to the late replicas in round-robin order
 * @param delay how long to wait for a replica's acknowledgement before a hint is stored
 */
public record Handoff(Mode mode, List<NodeId> fallbacks, Duration delay) {

  /** Whether hints are kept, and whether they count towards the write quorum. */
  public enum Mode {
    /** No hints are kept; reads must repair what a replica has missed. */
    NONE,
    /** Hints do not count: W replicas must hold the write. */
    STRICT,
    /**
     * A hint counts as one of the W copies, unless another hint of the same write is on the same
     * node, or that node's store can't reach the quorum's level. Writes continue while replicas are
     * down, but R + W &gt; N no longer ensures that a read includes them. This is Dynamo's sloppy
     * quorum (DeCandia and others, SOSP 2007).
     */
    SLOPPY
  }

  /** Validates the arguments. */
  public Handoff {
    Objects.requireNonNull(mode, "mode");
    fallbacks = List.copyOf(fallbacks);
    if (mode != Mode.NONE && fallbacks.isEmpty()) {
      throw new IllegalArgumentException("mode=" + mode + " fallbacks=[]");
    }
    if (delay.isNegative()) {
      throw new IllegalArgumentException("delay=" + delay);
    }
  }

  /** Returns the setting without hints. */
  public static Handoff none() {
    return new Handoff(Mode.NONE, List.of(), Duration.ZERO);
  }

  /** Returns the setting with hints that do not count towards the write quorum. */
  public static Handoff strict(Duration delay, NodeId... fallbacks) {
    return new Handoff(Mode.STRICT, List.of(fallbacks), delay);
  }

  /** Returns the setting with hints that count towards the write quorum. */
  public static Handoff sloppy(Duration delay, NodeId... fallbacks) {
    return new Handoff(Mode.SLOPPY, List.of(fallbacks), delay);
  }
}
