package org.ackmark.bench.replicas.etcd;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.ackmark.bench.process.Tasks;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.Versioned;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.InsecureChannelCredentials;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * A minimal benchmark client for one etcd member, using the gRPC library bundled with Apache Ratis.
 * It supports unconditional puts and linearizable gets, and sends each operation as a separate
 * request. All requests share one connection and are never retried. The returned futures are
 * completed on the connection's thread. Thread-safe.
 */
final class EtcdStore implements KeyValue {
  /** A strong reference, because a garbage-collected logger loses its level. */
  private static final Logger CHATTER = Logger.getLogger("org.apache.ratis.thirdparty");

  static {
    CHATTER.setLevel(Level.WARNING); // gRPC reports on standard error how it has started
  }

  private final ManagedChannel channel;
  private final Duration timeout;
  private final LongAdder acknowledged = new LongAdder();

  /** Creates a client, which connects at its first request. */
  EtcdStore(InetSocketAddress member, Duration timeout) {
    this.channel =
        Grpc.newChannelBuilderForAddress(
                member.getHostString(), member.getPort(), InsecureChannelCredentials.create())
            .proxyDetector(_ -> null)
            .directExecutor()
            .disableRetry()
            .build();
    this.timeout = timeout;
  }

  /** Returns how many writes etcd has acknowledged. */
  long acknowledged() {
    return acknowledged.sum();
  }

  @Override
  public Versioned read(Bytes key) throws IOException, InterruptedException {
    byte[] response = Tasks.result(call(EtcdCodec.RANGE, EtcdCodec.range(key)));
    return new Versioned(Change.UNVERSIONED, EtcdCodec.value(response));
  }

  @Override
  public List<Entry> scan(Bytes from, Bytes to, int limit) {
    throw new UnsupportedOperationException("this etcd client does not support scans");
  }

  @Override
  public boolean write(Batch batch) throws IOException, InterruptedException {
    return Tasks.result(writeAsync(batch).toCompletableFuture());
  }

  @Override
  public CompletionStage<Boolean> writeAsync(Batch batch) {
    if (batch.changes().size() > 1
        || !(batch.changes().getFirst() instanceof Change.Put put)
        || put.version() != Change.UNVERSIONED) {
      throw new UnsupportedOperationException(
          "this etcd client supports only single unconditional puts");
    }
    return call(EtcdCodec.PUT, EtcdCodec.put(put.key(), put.value()))
        .thenApply(_ -> {
          acknowledged.increment();
          return true;
        });
  }

  private CompletableFuture<byte[]> call(MethodDescriptor<byte[], byte[]> method, byte[] request) {
    CallOptions inTime =
        CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
    ClientCall<byte[], byte[]> call = channel.newCall(method, inTime);
    Reply reply = new Reply();
    call.start(reply, new Metadata());
    call.request(1);
    call.sendMessage(request);
    call.halfClose();
    return reply.outcome;
  }

  /** Refuses later calls, and ends those in progress with an error. */
  @Override
  public void close() {
    channel.shutdownNow();
  }

  /** The response to one request. It counts only when the status that follows it is good. */
  private static final class Reply extends ClientCall.Listener<byte[]> {
    final CompletableFuture<byte[]> outcome = new CompletableFuture<>();
    private byte[] response; // null until it has come

    @Override
    public void onMessage(byte[] message) {
      response = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (status.isOk() && response != null) {
        outcome.complete(response);
      } else {
        String why = "etcd: " + status.getCode() + ": " + status.getDescription();
        outcome.completeExceptionally(new IOException(why, status.getCause()));
      }
    }
  }
}
