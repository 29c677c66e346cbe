package org.ackmark.bench.replicas;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.process.Build;
import org.ackmark.bench.process.Closing;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.quorum.tcp.Secret;
import org.ackmark.quorum.tcp.TcpOptions;

/** The nodes 1 and 2 as {@code ackmark quorum node} would start them, in this JVM. */
public record TwoNodes(NodeServer first, NodeServer second) implements AutoCloseable {

  /**
   * Starts them, each with a directory of its own.
   *
   * @param secret null for none
   */
  public static TwoNodes start(Path directory, Path otherDirectory, String secret)
      throws Exception {
    NodeServer first = node(1, directory, secret, Build.own().toString());
    try {
      return new TwoNodes(first, node(2, otherDirectory, secret, Build.own().toString()));
    } catch (IOException | RuntimeException e) {
      try (first) {
        throw e;
      }
    }
  }

  public static NodeServer node(int number, Path directory, String secret, String version)
      throws Exception {
    TcpOptions tcp = TcpOptions.of(NodeServer.CLUSTER);
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    NodeServer.Options options =
        new NodeServer.Options(
            number,
            directory,
            any,
            secret == null ? tcp : tcp.withSecret(Secret.of(secret)),
            version);
    return NodeServer.start(options, (_, _) -> {});
  }

  /** Writes the file for {@code --hosts}. */
  public Path hosts(Path file, Path secretFile) throws IOException {
    return hosts(file, secretFile, first.address().getPort(), second.address().getPort());
  }

  public static Path hosts(Path file, Path secretFile, int... ports) throws IOException {
    StringBuilder text = new StringBuilder("patience: 1s\n");
    if (secretFile != null) {
      text.append("secretFile: ").append(secretFile).append('\n');
    }
    text.append("hosts:\n");
    for (int i = 0; i < ports.length; i++) {
      text.append("  - {id: %s, address: \"127.0.0.1:%s\"}%n".formatted(i + 1, ports[i]));
    }
    return Files.writeString(file, text);
  }

  @Override
  public void close() throws IOException {
    Closing.all("a replica", List.of(first, second));
  }
}
