package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JavaUtils;

/**
 * Submits requests directly to the in-process Ratis server while that server is the leader, and
 * otherwise sends them over the network. The Apache IoTDB database uses the same technique.
 * Thread-safe.
 */
final class LocalRoute implements Route {
  /**
   * A leader refuses more than 4,096 pending writes or 64 MiB of them. Half of each is left to
   * other clients.
   */
  private static final int MAX_PERMITS = 2048;

  private static final int PERMIT_BYTES = 16 << 10;

  private final RaftServer.Division replica;
  private final Route remote;
  private final Duration timeout;
  private final ClientId id = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final Semaphore permits = new Semaphore(MAX_PERMITS);
  private final Map<Long, CompletableFuture<Message>> inFlight = new ConcurrentHashMap<>();

  /** The leader keeps the reply to a write for a minute, unless a later request says it arrived. */
  private final Queue<Long> replied = new ConcurrentLinkedQueue<>();

  /** The number of remote writes in flight, which a local write must not overtake. */
  private final AtomicInteger remoteWrites = new AtomicInteger();

  LocalRoute(RaftServer.Division replica, Route remote, Duration timeout) {
    this.replica = replica;
    this.remote = remote;
    this.timeout = timeout;
  }

  /** {@inheritDoc} A local write is not repeated, because the next leader may have it already. */
  @Override
  public CompletableFuture<Message> write(Message message) {
    if (remoteWrites.get() == 0 && replica.getInfo().isLeaderReady()) {
      return submit(RaftClientRequest.writeRequestType(), message);
    }
    remoteWrites.incrementAndGet();
    return remote.write(message).whenComplete((_, _) -> remoteWrites.decrementAndGet());
  }

  @Override
  public CompletableFuture<Message> read(Message message, RatisReads reads) {
    if (!replica.getInfo().isLeaderReady()) {
      return remote.read(message, reads);
    }
    return submit(RaftClientRequest.readRequestType(reads == RatisReads.DEFAULT), message)
        .exceptionallyCompose(failure ->
            JavaUtils.unwrapCompletionException(failure) instanceof StateMachineException
                ? CompletableFuture.failedFuture(failure)
                : readElsewhere(message, reads));
  }

  /** Uses a new thread, because the other route may block and this thread is one of Ratis. */
  private CompletableFuture<Message> readElsewhere(Message message, RatisReads reads) {
    return CompletableFuture.completedFuture(message)
        .thenComposeAsync(same -> remote.read(same, reads), Thread::startVirtualThread);
  }

  private CompletableFuture<Message> submit(RaftClientRequest.Type type, Message message) {
    int needed = 1 + message.size() / PERMIT_BYTES;
    try {
      if (!permits.tryAcquire(needed, timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        return CompletableFuture.failedFuture(new IOException("too many requests in flight"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(
          new InterruptedIOException("interrupted before the request was sent"));
    }
    CompletableFuture<Message> outcome = new CompletableFuture<>();
    RaftClientRequest request = request(type, message);
    inFlight.put(request.getCallId(), outcome);
    var _ =
        begin(request)
            .whenComplete((reply, failure) -> {
              permits.release(needed);
              inFlight.remove(request.getCallId());
              if (!request.isReadOnly()) {
                replied.add(request.getCallId());
              }
              if (failure == null && reply.isSuccess()) {
                outcome.complete(reply.getMessage());
              } else {
                outcome.completeExceptionally(failure == null ? reply.getException() : failure);
              }
            });
    return outcome;
  }

  private RaftClientRequest request(RaftClientRequest.Type type, Message message) {
    Long arrived = replied.poll();
    return RaftClientRequest.newBuilder()
        .setClientId(id)
        .setServerId(replica.getId())
        .setGroupId(replica.getMemberId().getGroupId())
        .setCallId(calls.incrementAndGet())
        .setRepliedCallIds(arrived == null ? List.of() : List.of(arrived))
        .setType(type)
        .setMessage(message)
        .build();
  }

  /**
   * Returns when a write has its place in the log. The server appends on a thread of its own, which
   * must be so: Ratis closes a replica if the thread that appends is interrupted.
   */
  private CompletableFuture<RaftClientReply> begin(RaftClientRequest request) {
    try {
      return replica.getRaftServer().submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void close() throws IOException {
    remote.close();
    inFlight
        .values()
        .forEach(each -> each.completeExceptionally(new IOException("the store is closed")));
  }
}
