package org.ackmark.bench.replicas.ssh;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Hosts.Host;
import org.ackmark.bench.replicas.spec.Login;
import org.ackmark.bench.replicas.ssh.Provisioner.Examined;

/** The running nodes of {@code --ssh}, one for each login. Not thread-safe. */
public final class SshHosts implements AutoCloseable {
  /** A node takes the first free one of these ports, so that a firewall can allow them. */
  private static final int FIRST_PORT = 7400;

  private static final int LAST_PORT = 7409;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  private final RunSecret secret = new RunSecret();
  private final List<SshNode> nodes = new CopyOnWriteArrayList<>();
  private List<Host> hosts;

  private SshHosts() throws IOException {}

  /** Returns the hosts for planning a run. They have no addresses yet. */
  public static Hosts planned(List<Login> logins) {
    List<Host> hosts = new ArrayList<>();
    for (Login login : logins) {
      hosts.add(
          new Host(hosts.size() + 1, login.destination(), FIRST_PORT, null, null, null, null));
    }
    return new Hosts(hosts, null, null, Hosts.DEFAULT_PATIENCE_NS, null);
  }

  /**
   * Checks all hosts, copies the program where it is missing, and starts the nodes. Blocks until
   * this machine has reached each of them. After a failure no node runs.
   *
   * @param notes takes sentences about the progress, from any thread
   * @param timeLimitNs of the whole command, of which a copy may take half
   * @throws org.ackmark.bench.input.UsageException if a host or its directory can't be used
   * @throws IOException if a login fails, or a node does not start or can't be reached
   */
  public static SshHosts start(List<Login> logins, Consumer<String> notes, long timeLimitNs)
      throws IOException, InterruptedException {
    try (ProgramCopy program = ProgramCopy.own()) {
      return start(logins, notes, timeLimitNs, program);
    }
  }

  private static SshHosts start(
      List<Login> logins, Consumer<String> notes, long timeLimitNs, ProgramCopy program)
      throws IOException, InterruptedException {
    Provisioner provisioner = new Provisioner(Ssh.SYSTEM, program, notes);
    List<Examined> examined = together(logins.size(), i -> provisioner.examine(logins.get(i)));
    SshHosts started = new SshHosts();
    try {
      started.hosts =
          together(
              logins.size(),
              i -> {
                provisioner.install(examined.get(i), timeLimitNs);
                return started.startNode(i + 1, examined.get(i), program.name);
              });
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (started) {
        throw e;
      }
    }
    for (Host host : started.hosts) {
      notes.accept(
          "Node %s runs on %s (%s, port %s)."
              .formatted(Names.node(host.id()), host.ssh(), host.host(), host.port()));
    }
    return started;
  }

  private Host startNode(int id, Examined on, String build)
      throws IOException, InterruptedException {
    String login = on.login().destination();
    for (int port = FIRST_PORT; port <= LAST_PORT; port++) {
      Host host =
          new Host(
              id, on.address().getHostAddress(), port, login, null, on.login().directory(), null);
      try {
        nodes.add(SshNode.copied(Ssh.SYSTEM, host, build, secret.text));
      } catch (BindException e) {
        continue;
      }
      requireReachable(on.login(), new InetSocketAddress(on.address(), port));
      return host;
    }
    throw new NodeException(
        "%s has no free port from %s to %s; free one, or choose a port in a file for --hosts"
            .formatted(login, FIRST_PORT, LAST_PORT));
  }

  private static void requireReachable(Login login, InetSocketAddress address)
      throws NodeException {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(address, (int) CONNECT_TIMEOUT.toMillis());
    } catch (IOException e) {
      throw new NodeException(
          "%s can't be reached at %s, port %s (%s); %s"
              .formatted(
                  login.destination(),
                  address.getAddress().getHostAddress(),
                  address.getPort(),
                  e.getMessage(),
                  remedy(login, address)));
    }
  }

  private static String remedy(Login login, InetSocketAddress address) {
    if (address.getAddress().isLoopbackAddress()) { // a tunnel with a loopback at both ends
      return "write %s=ADDRESS in --ssh, with its address in the network"
          .formatted(login.destination());
    }
    return (login.dataAddress().isPresent() ? "check that this is its address, and " : "")
        + "open that TCP port for this machine in the firewall";
  }

  /** Returns the nodes. Names neither logins nor directories, because results may store it. */
  public Hosts hosts() {
    return new Hosts(
        hosts.stream()
            .map(it -> new Host(it.id(), it.host(), it.port(), null, null, null, null))
            .toList(),
        secret.file.toString(),
        null,
        Hosts.DEFAULT_PATIENCE_NS,
        null);
  }

  private interface Step<T> {
    T on(int index) throws IOException, InterruptedException;
  }

  /** Takes a step on all hosts at once, waits for all, and throws the first host's failure. */
  private static <T> List<T> together(int count, Step<T> step)
      throws IOException, InterruptedException {
    List<Callable<T>> steps =
        IntStream.range(0, count).<Callable<T>>mapToObj(i -> () -> step.on(i)).toList();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      return Tasks.results(threads.invokeAll(steps));
    }
  }

  /** Ends the nodes like {@link SshNode#close}, all at once. */
  @Override
  public void close() throws IOException {
    try (secret) {
      SshNode.closeAll(nodes);
    }
  }
}
