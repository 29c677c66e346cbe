package org.ackmark.quorum.ratis;

import java.io.Closeable;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;

/**
 * A transport that delivers the requests of a {@link RatisStore} to the leader. Closing it ends all
 * requests in progress with an error. Thread-safe.
 */
interface Route extends Closeable {
  /** Sends a write. Writes that one thread sends take effect in that order. */
  CompletableFuture<Message> write(Message message);

  /** Sends a read-only request, and retries if it fails because of an election. */
  CompletableFuture<Message> read(Message message, RatisReads reads);
}
