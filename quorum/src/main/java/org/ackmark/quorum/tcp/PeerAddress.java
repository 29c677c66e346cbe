package org.ackmark.quorum.tcp;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The address of a node as the user gave it. A host name is looked up for each connection, as the
 * host may have a new address. The JDK caches the result of a lookup for 30 s ({@code
 * networkaddress.cache.ttl}).
 */
record PeerAddress(InetSocketAddress given, NameService names) {

  /** Looks up a host name; may block. */
  @FunctionalInterface
  interface NameService {
    InetAddress address(String host) throws UnknownHostException;
  }

  /**
   * Looks up the current address, on a thread of its own. Falls back to the given address; fails
   * with what the name service threw, usually an {@link UnknownHostException}, when that was not
   * resolved either.
   */
  CompletionStage<InetSocketAddress> now() {
    String host = given.getHostString();
    if (!given.isUnresolved() && host.equals(given.getAddress().getHostAddress())) {
      return CompletableFuture.completedStage(given);
    }
    CompletableFuture<InetSocketAddress> found = new CompletableFuture<>();
    Thread.startVirtualThread(() -> {
      try {
        found.complete(new InetSocketAddress(names.address(host), given.getPort()));
      } catch (UnknownHostException | RuntimeException | Error e) { // the caller waits for an end
        if (given.isUnresolved()) {
          found.completeExceptionally(e);
        } else {
          found.complete(given);
        }
      }
    });
    return found;
  }
}
