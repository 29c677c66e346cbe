package org.ackmark.quorum.sim;

import java.io.Closeable;
import java.io.IOException;
import org.ackmark.quorum.net.Service;

/**
 * The start-up code of a simulated node, which opens the node's data and returns its request
 * handler. Called at every start. Only data on the node's disks survives a restart.
 */
@FunctionalInterface
public interface Boot {
  /**
   * Starts the node's software. Must not wait for messages, because none arrives before this method
   * returns.
   *
   * @throws IOException when the data can't be opened
   * @throws InterruptedException never in a simulation; declared because called methods declare it
   */
  Running start(SimHost host) throws IOException, InterruptedException;

  /**
   * The running software of a node.
   *
   * @param service receives the requests
   * @param resources closed when the node stops; in a crash, after its disks have failed
   */
  record Running(Service service, Closeable resources) {}

  /** Returns a node without a disk that answers no requests, for clients. */
  static Boot client() {
    return host -> new Running((from, request, replier) -> {}, () -> {});
  }
}
