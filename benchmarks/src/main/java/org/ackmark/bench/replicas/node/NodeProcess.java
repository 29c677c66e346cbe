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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.process.JavaCommand;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.quorum.net.NodeId;

/**
 * A replica node running as a child process. The node exits when its standard input closes, which
 * happens when the parent process exits for any reason. Not thread-safe.
 */
public final class NodeProcess implements AutoCloseable {
  private static final String PROGRAM = "org.ackmark.bench.cli.Ackmark";
  private static final String LISTENS = " listens on ";
  private static final Pattern HOME = Pattern.compile("~([A-Za-z_][\\w.-]*)?(/|\\z)");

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
    String line = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (line == null || !line.contains(LISTENS)) {
      Path errors = launch.redirectError().file().toPath();
      String errorText = Files.readString(errors, StandardCharsets.UTF_8).strip();
      throw new NodeException(
          "node " + node + " did not start: " + (errorText.isEmpty() ? line : errorText));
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
    List<String> before = new ArrayList<>(prefix);
    before.addAll(JavaCommand.of(JavaCommand.inherited(), PROGRAM, List.of()));
    String listen = address.getHostString() + ":" + address.getPort();
    Path errors = Files.createDirectories(directory).resolve("errors.txt");
    ProcessBuilder launch =
        launch(before, node, listen, List.of("--dir", directory.toString()), errors);
    launch.environment().put(NodeServer.SECRET_VARIABLE, secret);
    return new NodeProcess(node, address, launch);
  }

  /**
   * Starts a node on another host by ssh. Blocks until it listens. The node reads its secret from a
   * file on that host.
   */
  public static NodeProcess there(List<String> ssh, Hosts.Host host, String secretFile, Path errors)
      throws IOException {
    List<String> before = new ArrayList<>(ssh);
    before.addAll(List.of("--", host.ssh(), path(host.command())));
    List<String> after =
        List.of("--dir", path(host.directory()), "--secret-file", path(secretFile));
    NodeId node = Names.node(host.id());
    String listen = quoted(written(host.host()) + ":" + host.port());
    return new NodeProcess(
        node,
        InetSocketAddress.createUnresolved(host.host(), host.port()),
        launch(before, node, listen, after, errors));
  }

  /** Returns the command that starts a node, whose standard error goes to a file. */
  private static ProcessBuilder launch(
      List<String> before, NodeId node, String listen, List<String> after, Path errors) {
    List<String> words = new ArrayList<>(before);
    words.addAll(List.of("quorum", "node", "--id", Integer.toString(node.number())));
    words.addAll(List.of("--listen", listen, "--end-with-input"));
    words.addAll(after);
    return new ProcessBuilder(words).redirectError(errors.toFile());
  }

  /** Quotes a path, but leaves {@code ~} or {@code ~user} for the shell of the other host. */
  private static String path(String path) {
    Matcher home = HOME.matcher(path);
    return home.lookingAt()
        ? home.group() + (home.end() == path.length() ? "" : quoted(path.substring(home.end())))
        : quoted(path);
  }

  /** Quotes an argument, because ssh joins its arguments with spaces and passes them to a shell. */
  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  private static String written(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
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
