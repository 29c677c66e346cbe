package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.Test;

/** A record that followers can't be sent would hold up all that come after it. */
class RecordSizeTest {
  private static final NodeId ATHENS = new NodeId(0, "athens");
  private static final LogOptions LONG_TIMEOUT =
      LogOptions.DEFAULTS.withTimes(Duration.ofSeconds(30), LogOptions.DEFAULTS.retry());

  /** Carries 8 KiB; there is nobody to send anything to. */
  private static final Network NARROW =
      new Network() {
        @Override
        public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {}

        @Override
        public int mostPayloadBytes() {
          return 8 << 10;
        }
      };

  /** Carries 8 KiB from node to node. */
  private static Network narrow(LocalNetwork network) {
    return new Network() {
      @Override
      public void send(NodeId from, NodeId to, Message request, ReplyListener listener) {
        WireOut counted = WireOut.counting();
        new LogCodec().write(request, counted);
        if (counted.bytes() > mostPayloadBytes()) {
          throw new MessageTooLargeException(counted.bytes(), mostPayloadBytes());
        }
        network.send(from, to, request, listener);
      }

      @Override
      public int mostPayloadBytes() {
        return NARROW.mostPayloadBytes();
      }
    };
  }

  @Test
  void shouldSendRecordsInAsManyMessagesAsTheNetworkNeeds() throws Exception {
    NodeId byzantium = new NodeId(1, "byzantium");
    LogOpener copies = LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(64 << 10));
    Workers workers = Workers.threads("athens");
    Workers others = Workers.threads("byzantium");
    try (LocalTimer timer = new LocalTimer();
        LocalNetwork network = new LocalNetwork();
        Replica follower = Replica.open(new SimDisk("byzantium"), copies, false, others)) {
      network.join(byzantium, follower);
      LogCluster cluster =
          new LogCluster(
              ATHENS,
              List.of(ATHENS, byzantium),
              new Quorum(2, 1, 2, Level.SYNCED),
              narrow(network),
              timer,
              workers,
              LONG_TIMEOUT);
      Replica own = Replica.open(new SimDisk("athens"), copies, false, workers);
      network.join(ATHENS, own);
      try (QuorumWal log = QuorumWal.open(cluster, own)) {
        for (int bytes : new int[] {1 << 10, 1}) { // with the length, five bytes for one
          for (int i = 0; i < 4 << 10; i++) {
            log.append(ByteBuffer.allocate(bytes));
          }
          log.commit(log.appendedLsn());
        }
        assertEquals(8 << 10, log.durableLsn());
      }
    } finally {
      others.close();
    }
  }

  @Test
  void shouldRefuseARecordThatTheNetworkDoesNotCarry() throws Exception {
    Workers workers = Workers.threads("athens");
    try (LocalTimer timer = new LocalTimer()) {
      Quorum alone = new Quorum(1, 1, 1, Level.SYNCED);
      LogCluster cluster =
          new LogCluster(ATHENS, List.of(ATHENS), alone, NARROW, timer, workers, LONG_TIMEOUT);
      LogOpener copies = LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(64 << 10));
      Replica replica = Replica.open(new SimDisk("athens"), copies, false, workers);
      try (QuorumWal log = QuorumWal.open(cluster, replica)) {
        IllegalArgumentException refused =
            assertThrows(
                IllegalArgumentException.class, () -> log.append(ByteBuffer.allocate(7169)));
        assertEquals(
            "recordBytes=7169: the record size exceeds the replication network's limit of 7168",
            refused.getMessage());
        log.commit(log.append(ByteBuffer.allocate(7168)));
        assertEquals(1, log.durableLsn());
      }
    }
  }
}
