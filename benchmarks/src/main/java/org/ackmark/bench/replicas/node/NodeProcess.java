package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.ackmark.bench.machine.Heap;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.quorum.net.NodeId;

/**
 * A replica node running as a child process. The node exits when its standard input closes, which
 * happens when the parent process exits for any reason. Not thread-safe.
 */
public final class NodeProcess implements AutoCloseable {
  private static final String PROGRAM = "org.ackmark.bench.cli.Ackmark";

  /** Part of the line that a node prints when it is ready. */
  public static final String LISTENS = " listens on ";

  /** The line with which a node for one run asks for another port. */
  public static final String PORT_TAKEN = "@ackmark port-taken";

  /** Free, because nothing else listens in a new namespace. */
  private static final int PORT_IN_NAMESPACE = 7400;

  public final NodeId node;
  public final InetSocketAddress address;
  private final ProcessBuilder launch;
  private final Process process;

  private NodeProcess(NodeId node, InetSocketAddress address, ProcessBuilder launch)
      throws IOException {
    this.node = node;
    this.address = address;
    this.launch = launch;
    this.process = launch.start();
    try {
      awaitListening();
    } catch (IOException e) {
      process.destroyForcibly();
      throw e;
    }
  }

  private void awaitListening() throws IOException {
    // The JVM may print warnings first.
    if (process.inputReader(StandardCharsets.UTF_8).lines().noneMatch(it -> it.contains(LISTENS))) {
      Path errors = launch.redirectError().file().toPath();
      String errorText = Files.readString(errors, StandardCharsets.UTF_8).strip();
      throw new NodeException(
          "node " + node + " did not start: " + (errorText.isEmpty() ? "no message" : errorText));
    }
  }

  /**
   * Starts a node on this machine that only this machine can reach. Blocks until it listens.
   *
   * @param port must stay reserved as long as the node may be restarted
   * @param secret secret of the cluster, passed in its environment
   */
  public static NodeProcess here(ReservedPort port, NodeId node, Path directory, String secret)
      throws IOException {
    var address = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port.number());
    return java(node, List.of(), address, directory, secret);
  }

  /** Starts a node in a new network namespace. */
  public static NodeProcess in(Namespace namespace, NodeId node, Path directory, String secret)
      throws IOException {
    var address =
        new InetSocketAddress(InetAddress.ofLiteral(namespace.address()), PORT_IN_NAMESPACE);
    return java(node, namespace.prefix(), address, directory, secret);
  }

  private static NodeProcess java(
      NodeId node, List<String> prefix, InetSocketAddress address, Path directory, String secret)
      throws IOException {
    List<String> words = new ArrayList<>(prefix);
    List<String> flags = new ArrayList<>(JavaCommand.inherited());
    flags.add(Heap.ofFollower().size()); // instead of its leader's
    words.addAll(JavaCommand.of(flags, PROGRAM, List.of()));
    words.addAll(List.of("quorum", "node", "--id", Integer.toString(node.number())));
    words.addAll(List.of("--listen", address.getHostString() + ":" + address.getPort()));
    words.addAll(List.of("--end-with-input", "--dir", directory.toString()));
    Path errors = Files.createDirectories(directory).resolve("errors.txt");
    ProcessBuilder launch = new ProcessBuilder(words).redirectError(errors.toFile());
    launch.environment().put(NodeServer.SECRET_VARIABLE, secret);
    return new NodeProcess(node, address, launch);
  }

  /** Starts the node again at the same address, with its existing files. It must be closed. */
  public NodeProcess again() throws IOException {
    return new NodeProcess(node, address, launch);
  }

  /** Returns the exit code; empty while it runs. */
  public OptionalInt exitCode() {
    return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  /** Kills the node, but keeps its files. Blocks until it has ended. */
  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
  }
}
