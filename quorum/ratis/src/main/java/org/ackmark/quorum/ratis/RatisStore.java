package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.Versioned;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * A client for a key-value store that is replicated with Raft across {@link RatisReplica}s.
 * Supports all operations of {@link KeyValue}, including conditional writes, batches and scans,
 * because writes are totally ordered.
 *
 * <p>A write is acknowledged when a majority of the replicas have logged it and the leader has
 * applied it. Each replica's {@link RatisSync} mode determines how durable the logged write is at
 * that point.
 *
 * <p>An operation needs a leader that can reach a majority of the replicas. The client retries the
 * operation on every replica until it succeeds or the timeout expires. After the timeout, the
 * operation fails with an {@link IOException}. A write that fails in this way may or may not have
 * taken effect.
 *
 * <p>A retried write normally takes effect only once, because all attempts carry the same request
 * ID and replicas cache request IDs for one minute. However, a replica loses this cache when it
 * restarts from a snapshot or installs a snapshot. A write that is retried after the cache was lost
 * may take effect twice.
 *
 * <p>Thread-safe. Asynchronous operations complete on a Ratis thread or a timer thread, which must
 * not be blocked.
 */
public final class RatisStore implements KeyValue {
  /** The largest batch: 4 MiB as a record, because an entry must fit into Ratis' write buffer. */
  public static final int MAX_RECORD_BYTES = 4 << 20;

  /**
   * The maximum number of bytes that one scan returns: 32 MiB, because the result is one message.
   */
  public static final int MAX_SCAN_BYTES = 32 << 20;

  /** The longest timeout. Replicas remember for one minute which writes they have seen. */
  public static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);

  private final RatisGroup group;
  private final RatisReads reads;
  private final Duration timeout;
  private final Route route;
  private volatile boolean closed;

  /**
   * Creates a client, which connects at its first operation.
   *
   * @param timeout 100 ms to {@link #MAX_TIMEOUT}
   */
  public RatisStore(RatisGroup group, RatisReads reads, Duration timeout) {
    this(group, reads, timeout, remote -> remote);
  }

  /**
   * Creates a client in the process of a replica. While that replica {@linkplain RatisReplica#lead
   * leads}, requests are handed to it without the network; at other times they go to the leader
   * like those of any client. A locally submitted write is not retried: if the replica stops
   * leading before it is acknowledged, it fails and is indeterminate. Closing the client leaves the
   * replica open.
   *
   * @param timeout 100 ms to {@link #MAX_TIMEOUT}
   * @throws IllegalStateException when the replica is closed
   */
  public RatisStore(RatisReplica replica, RatisReads reads, Duration timeout) {
    this(
        replica.group(),
        reads,
        timeout,
        remote -> new LocalRoute(replica.division(), remote, timeout));
  }

  private RatisStore(
      RatisGroup group, RatisReads reads, Duration timeout, UnaryOperator<Route> routing) {
    if (timeout.compareTo(MIN_TIMEOUT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
      throw new IllegalArgumentException(
          "timeout=" + timeout + " is not within " + MIN_TIMEOUT + " to " + MAX_TIMEOUT);
    }
    this.group = group;
    this.reads = reads;
    this.timeout = timeout;
    this.route = routing.apply(new Clients(group, timeout));
  }

  /** {@inheritDoc} Fails when there is no answer within the timeout. */
  @Override
  public boolean write(Batch batch) throws IOException, InterruptedException {
    return await(writeAsync(batch));
  }

  /**
   * {@inheritDoc} Blocks while 4,095 requests are in flight, but no longer than the timeout. For
   * requests to a replica in this process the limit is 2,048 or 32 MiB.
   *
   * @throws IllegalArgumentException when the batch exceeds {@link #MAX_RECORD_BYTES}
   */
  @Override
  public CompletionStage<Boolean> writeAsync(Batch batch) {
    if (batch.encodedBytes() > MAX_RECORD_BYTES) {
      throw new IllegalArgumentException(
          "recordBytes=" + batch.encodedBytes() + " exceeds " + MAX_RECORD_BYTES);
    }
    if (closed) {
      return CompletableFuture.failedStage(closedFailure());
    }
    Message message = RatisCodec.write(batch);
    return within(route.write(message), RatisCodec::tookEffect);
  }

  /** {@inheritDoc} Fails when there is no answer within the timeout. */
  @Override
  public Versioned read(Bytes key) throws IOException, InterruptedException {
    return await(readAsync(key));
  }

  /** Reads a key without waiting for the answer. Blocks and fails like {@link #writeAsync}. */
  public CompletionStage<Versioned> readAsync(Bytes key) {
    return query(RatisCodec.read(key), RatisCodec::versioned);
  }

  /**
   * {@inheritDoc} All entries belong to the same state of the store.
   *
   * @throws IOException when there is no answer within the timeout, or the entries exceed {@link
   *     #MAX_SCAN_BYTES}
   */
  @Override
  public List<Entry> scan(Bytes from, Bytes to, int limit)
      throws IOException, InterruptedException {
    if (limit < 1) {
      throw new IllegalArgumentException("limit=" + limit + " must be at least 1");
    }
    return await(query(RatisCodec.scan(from, to, limit), RatisCodec::entries));
  }

  private <T> CompletionStage<T> query(
      Message message, CheckedFunction<Message, T, IOException> decode) {
    if (closed) {
      return CompletableFuture.failedStage(closedFailure());
    }
    return within(route.read(message, reads), decode);
  }

  /**
   * Returns a stage with the decoded reply, or with an {@link IOException} that says why there is
   * none.
   */
  private <T> CompletionStage<T> within(
      CompletableFuture<Message> reply, CheckedFunction<Message, T, IOException> decode) {
    CompletableFuture<T> outcome = new CompletableFuture<>();
    CompletableFuture<Message> inTime =
        reply.copy().orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
    var _ =
        inTime.whenComplete((message, failure) -> {
          try {
            if (failure != null) {
              throw plain(JavaUtils.unwrapCompletionException(failure));
            }
            outcome.complete(decode.apply(message));
          } catch (IOException | RuntimeException e) {
            outcome.completeExceptionally(e);
          }
        });
    return outcome;
  }

  private IOException plain(Throwable failure) {
    return failure instanceof TimeoutException
        ? new IOException(
            "group="
                + group.name()
                + ": the request timed out after "
                + timeout
                + "; check that the group has a leader and that a majority of its replicas are"
                + " reachable")
        : new IOException("group=" + group.name() + ": " + failure.getMessage(), failure);
  }

  private static IOException closedFailure() {
    return new IOException("the store is closed");
  }

  private static <T> T await(CompletionStage<T> stage) throws IOException, InterruptedException {
    try {
      return stage.toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    }
  }

  /** Refuses later calls, and ends those in progress with an error. */
  @Override
  public void close() throws IOException {
    closed = true;
    route.close();
  }
}
