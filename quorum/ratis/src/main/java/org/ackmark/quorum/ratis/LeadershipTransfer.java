package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.time.Duration;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/** Transfers the leadership of an Apache Ratis group from the elected leader to a given replica. */
final class LeadershipTransfer {
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration ATTEMPT = Duration.ofSeconds(3);

  private LeadershipTransfer() {}

  /** Blocks until the replica leads, or fails after the timeout with the last refusal as cause. */
  static void to(RaftServer.Division replica, Duration timeout)
      throws IOException, InterruptedException {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    DivisionInfo info = replica.getInfo();
    IOException refusal = null;
    while (!info.isLeaderReady()) {
      if (System.nanoTime() - deadlineNs >= 0) {
        throw new IOException(
            "replica %s did not become leader within %s"
                .formatted(RatisGroup.index(replica.getId()), timeout),
            refusal);
      }
      RaftPeerId leader = info.getLeaderId();
      if (leader != null && !leader.equals(replica.getId())) {
        try {
          ask(leader, replica);
        } catch (IOException e) { // the leader may not be ready yet, or may have changed
          refusal = e;
        }
      }
      Thread.sleep(PAUSE);
    }
  }

  private static void ask(RaftPeerId leader, RaftServer.Division replica) throws IOException {
    try (RaftClient client =
        RaftClient.newBuilder()
            .setRaftGroup(replica.getGroup())
            .setLeaderId(leader)
            .setProperties(Settings.client(ATTEMPT))
            .setRetryPolicy(RetryPolicies.noRetry())
            .build()) {
      client.admin().transferLeadership(replica.getId(), ATTEMPT.toMillis());
    }
  }
}
