package org.ackmark.quorum.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.apache.ratis.protocol.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which requests are handed to the replica in this process, and which go over the network. */
@Timeout(120)
class LocalRouteIT {
  private static final Bytes KEY = Bytes.utf8("k");

  @TempDir Path directory;

  /** Keeps the requests that would have gone over the network, and answers none by itself. */
  private static final class Remote implements Route {
    final List<CompletableFuture<Message>> requests = new CopyOnWriteArrayList<>();

    @Override
    public CompletableFuture<Message> write(Message message) {
      requests.add(new CompletableFuture<>());
      return requests.getLast();
    }

    @Override
    public CompletableFuture<Message> read(Message message, RatisReads reads) {
      return write(message);
    }

    @Override
    public void close() {}
  }

  private final Remote remote = new Remote();

  @Test
  void shouldNeitherOvertakeNorAcknowledgeAloneWhenTheLeaderChanges() throws Exception {
    RatisOptions options = Replicas.SMALL.withElection(Duration.ofSeconds(1));
    try (Replicas replicas = Replicas.start(directory, 2, options)) {
      int other = replicas.leader();
      RatisReplica own = replicas.get(1 - other);
      Route route = new LocalRoute(own.division(), remote, Replicas.TIMEOUT);
      var _ = route.read(RatisCodec.read(KEY), RatisReads.DEFAULT);
      var _ = route.write(put("1"));
      assertEquals(2, remote.requests.size(), "a follower takes nothing");
      assertThrows(IOException.class, () -> own.lead(Duration.ZERO));

      own.lead(Replicas.TIMEOUT);
      var _ = route.write(put("2"));
      assertEquals(3, remote.requests.size(), "it would overtake the first write");

      remote.requests.forEach(request -> request.complete(Message.EMPTY));
      assertTrue(RatisCodec.tookEffect(route.write(put("3")).get()));
      Message found = route.read(RatisCodec.read(KEY), RatisReads.LINEARIZABLE).get();
      assertEquals(Optional.of(Bytes.utf8("3")), RatisCodec.versioned(found).value());
      assertEquals(3, remote.requests.size(), "the leader needs no network");

      failsWithoutAMajority(replicas, other, route);
    }
  }

  private void failsWithoutAMajority(Replicas replicas, int other, Route route) throws Exception {
    RatisReplica own = replicas.get(1 - other);
    Route closing = new LocalRoute(own.division(), remote, Replicas.TIMEOUT);
    replicas.get(other).division().close(); // at once, unlike its server
    CompletableFuture<Message> alone = route.write(put("4"));
    CompletableFuture<Message> abandoned = closing.write(put("5"));
    assertEquals(3, remote.requests.size(), "vacuous: it has stepped down already");
    closing.close();
    assertTrue(abandoned.isCompletedExceptionally());
    assertThrows(ExecutionException.class, alone::get);
    assertFalse(own.leads());
    assertEquals(3, remote.requests.size(), "a repeated write could take effect twice");
  }

  private static Message put(String value) {
    return RatisCodec.write(Batch.put(KEY, Bytes.utf8(value)));
  }
}
