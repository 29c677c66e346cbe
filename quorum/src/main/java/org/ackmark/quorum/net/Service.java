package org.ackmark.quorum.net;

/** Handles the requests that a node receives. */
public interface Service {

  /**
   * Handles a request. Must not block for long, because later requests to this node wait. The same
   * request may arrive twice, and requests may arrive out of order.
   *
   * @param replier sends the reply: at most once, now or later, from any thread. A request may
   *     remain without a reply
   */
  void handle(NodeId from, Message request, Replier replier);

  /**
   * Returns whether this service has finished with the buffers in that codec's requests when {@link
   * #handle} returns. A network may then pass views of its own memory, which it later reuses,
   * instead of copies.
   */
  default boolean borrows(Codec codec) {
    return false;
  }

  /**
   * Called when all requests that arrived together are handled and no further one has arrived. A
   * service can do batched work here, such as one sync for many requests. Runs on the thread that
   * handles the requests and may block on disk I/O; all requests to this node wait meanwhile. A
   * simulated network never calls this method.
   */
  default void caughtUp() {
    // most services reply to each request separately
  }

  /** Sends the reply to one request. */
  @FunctionalInterface
  interface Replier {
    /** Sends the reply, which may be lost. */
    void reply(Message reply);
  }
}
