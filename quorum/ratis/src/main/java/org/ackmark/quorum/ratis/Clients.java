package org.ackmark.quorum.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.api.AsyncApi;
import org.apache.ratis.client.retry.RequestTypeDependentRetryPolicy;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.exceptions.ReadException;
import org.apache.ratis.protocol.exceptions.ReadIndexException;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.JavaUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * A connection to an Apache Ratis group that replaces its Ratis client after a failure. Ratis
 * orders a client's requests with a sliding window. After one request has failed, the window
 * rejects all later requests ({@code SlidingWindow.Client.fail}), even if the group has recovered.
 */
final class Clients implements Route {
  /** One call of a Ratis client, which sends a message. */
  interface Call extends BiFunction<AsyncApi, Message, CompletableFuture<RaftClientReply>> {}

  private static final TimeDuration PAUSE = TimeDuration.valueOf(20, TimeUnit.MILLISECONDS);

  private final RatisGroup group;
  private final Duration timeout;
  private final AtomicReference<RaftClient> current;

  /** One less than Ratis' own limit, at which Ratis blocks without a time limit. */
  private final Semaphore inFlight = new Semaphore(Settings.MAX_IN_FLIGHT - 1);

  private final Executor soon;

  /** Runs tasks when all requests of a replaced client have ended. */
  private final Executor late;

  private volatile boolean closed;

  Clients(RatisGroup group, Duration timeout) {
    this.group = group;
    this.timeout = timeout;
    this.current = new AtomicReference<>(client());
    this.soon = after(PAUSE.toLong(TimeUnit.MILLISECONDS));
    this.late = after(timeout.multipliedBy(2).toMillis());
  }

  private static Executor after(long ms) {
    return CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS, Thread::startVirtualThread);
  }

  @Override
  public CompletableFuture<Message> write(Message message) {
    return send(AsyncApi::send, message);
  }

  @Override
  public CompletableFuture<Message> read(Message message, RatisReads reads) {
    Call call =
        reads == RatisReads.LINEARIZABLE
            ? AsyncApi::sendReadOnly
            : AsyncApi::sendReadOnlyNonLinearizable;
    return ask(call, message, System.nanoTime() + timeout.toNanos());
  }

  /**
   * Sends a request. Ratis repeats it under the same identity for about the timeout. Blocks while
   * too many requests are in flight, but no longer than the timeout.
   */
  CompletableFuture<Message> send(Call call, Message message) {
    return send(call, new TracedMessage(message), System.nanoTime() + timeout.toNanos());
  }

  private CompletableFuture<Message> send(Call call, TracedMessage message, long deadlineNs) {
    try {
      if (!inFlight.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
        return CompletableFuture.failedFuture(
            new IOException(
                "timed out waiting to send the request: more than "
                    + (Settings.MAX_IN_FLIGHT - 1)
                    + " requests are in flight"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(
          new InterruptedIOException("interrupted before the request was sent"));
    }
    RaftClient used = current.get();
    return begin(call, used, message)
        .whenComplete((reply, failure) -> ended(used, failure))
        .thenApply(RaftClientReply::getMessage)
        .exceptionallyCompose(failure ->
            message.sent || System.nanoTime() >= deadlineNs || closed
                ? CompletableFuture.failedFuture(failure)
                : again(
                    () -> send(call, message, deadlineNs))); // never sent: the window was broken
  }

  /** Returns a failed future if Ratis throws at once, so that every request ends the same way. */
  private static CompletableFuture<RaftClientReply> begin(
      Call call, RaftClient client, Message message) {
    try {
      return call.apply(client.async(), message);
    } catch (RuntimeException | Error e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Message> again(Supplier<CompletableFuture<Message>> request) {
    return CompletableFuture.runAsync(() -> {}, soon).thenCompose(_ -> request.get());
  }

  private void ended(RaftClient used, Throwable failure) {
    inFlight.release();
    boolean broken =
        failure != null
            && !(JavaUtils.unwrapCompletionException(failure) instanceof StateMachineException);
    if (broken && !closed) {
      replace(used);
    }
  }

  private void replace(RaftClient failed) {
    if (current.get().equals(failed)) {
      RaftClient fresh = client();
      boolean replaced = current.compareAndSet(failed, fresh);
      late.execute(() -> close(replaced ? failed : fresh));
    }
  }

  /** Sends a request that changes nothing, and repeats it if it failed because of an election. */
  private CompletableFuture<Message> ask(Call call, Message message, long deadlineNs) {
    return send(call, message)
        .exceptionallyCompose(failure ->
            metElection(failure) && System.nanoTime() < deadlineNs && !closed
                ? again(() -> ask(call, message, deadlineNs))
                : CompletableFuture.failedFuture(failure));
  }

  private static boolean metElection(Throwable failure) {
    Throwable cause = JavaUtils.unwrapCompletionException(failure);
    return cause instanceof ReadException || cause instanceof ReadIndexException;
  }

  private RaftClient client() {
    return RaftClient.newBuilder()
        .setRaftGroup(group.raft())
        .setProperties(Settings.client(timeout.dividedBy(4)))
        .setRetryPolicy(retries())
        .build();
  }

  private RetryPolicy retries() {
    RetryPolicy always = RetryPolicies.retryForeverWithSleep(PAUSE);
    TimeDuration limit = Settings.time(timeout);
    return RequestTypeDependentRetryPolicy.newBuilder()
        .setRetryPolicy(TypeCase.WRITE, always)
        .setRetryPolicy(TypeCase.READ, always)
        .setTimeout(TypeCase.WRITE, limit)
        .setTimeout(TypeCase.READ, limit)
        .build();
  }

  private static void close(RaftClient client) {
    try {
      client.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends all requests in progress with an error. */
  @Override
  public void close() throws IOException {
    closed = true;
    current.get().close();
  }

  /**
   * A message that records whether Ratis may have sent it. Ratis reads the content when it sends.
   * If it never did, the request had no effect and can be sent again.
   */
  private static final class TracedMessage implements Message {
    private final Message message;
    private volatile boolean sent;

    TracedMessage(Message message) {
      this.message = message;
    }

    @Override
    public ByteString getContent() {
      sent = true;
      return message.getContent();
    }

    @Override
    public int size() {
      return message.size();
    }

    /** Does not read the content, as Ratis logs the messages that it refuses. */
    @Override
    public String toString() {
      return "message of " + size() + " bytes";
    }
  }
}
