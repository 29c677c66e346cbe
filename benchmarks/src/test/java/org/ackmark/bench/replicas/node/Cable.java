package org.ackmark.bench.replicas.node;

import java.io.IOException;

/** The link of a namespace. While it is cut, packets vanish and nobody is told. */
public record Cable(Namespace to) {
  public void cut() throws IOException, InterruptedException {
    set("down");
  }

  public void reconnect() throws IOException, InterruptedException {
    set("up");
  }

  private void set(String state) throws IOException, InterruptedException {
    Namespace.run("ip -n %s link set %s %s".formatted(to.name, to.inside, state));
  }
}
