package org.ackmark.bench.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.ProbePoint;

/** Measures the network between this process and a node that it starts on this machine. */
public final class LoopbackProbe {
  private LoopbackProbe() {}

  /** Starts the node, and measures each point for {@code windowNs}. Blocks meanwhile. */
  public static List<ProbePoint> run(Path directory, long windowNs)
      throws IOException, InterruptedException {
    try (RemoteNodes nodes = ReplicaStarter.started(2, directory, null)) {
      nodes.ask(nodes.elsewhere().getFirst(), new ControlMessage.Count()); // waits until it answers
      return nodes.probe().run(windowNs);
    }
  }
}
