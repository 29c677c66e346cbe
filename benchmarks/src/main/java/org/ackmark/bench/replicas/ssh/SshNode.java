package org.ackmark.bench.replicas.ssh;

import static org.ackmark.bench.replicas.ssh.RemoteShell.path;
import static org.ackmark.results.text.Shell.quoted;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.HelperThread;
import org.ackmark.bench.replicas.node.Lease;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.NodeProcess;
import org.ackmark.bench.replicas.spec.Hosts.Host;

/**
 * A node that runs in an ssh session. It keeps its files in a new directory, and ends and deletes
 * them when this process no longer renews its {@link Lease}. Not thread-safe.
 */
public final class SshNode implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final String ERROR = "ackmark: ";

  private final RemoteShell shell;
  private final HelperThread heartbeat;

  private SshNode(RemoteShell shell) {
    this.shell = shell;
    this.heartbeat = new HelperThread("ackmark-heartbeat", this::beat).start();
  }

  private void beat(HelperThread thread) {
    while (!thread.stopped() && shell.send("\n")) {
      LockSupport.parkNanos(Lease.RENEWAL.toNanos());
    }
  }

  /**
   * Starts the installed program that a hosts file names. Blocks until the node listens.
   *
   * @param secretFile the file with the secret on that host
   * @throws IOException if the login fails, or the node does not start
   */
  public static SshNode listed(Ssh ssh, Host host, String secretFile)
      throws IOException, InterruptedException {
    String program = RemoteShell.program(host.command());
    String secret = "--secret-file " + path(secretFile);
    return start(ssh, host, List.of("serve", newFolder(host), program, arguments(host), secret));
  }

  /**
   * Starts a build that {@link Provisioner} has installed. Blocks until the node listens.
   *
   * @throws BindException if its port is taken
   */
  static SshNode copied(Ssh ssh, Host host, String build, String secret)
      throws IOException, InterruptedException {
    List<String> call =
        List.of("serve_build", quoted(build), quoted(secret), newFolder(host), arguments(host));
    return start(ssh, host, call);
  }

  private static String newFolder(Host host) {
    String name = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    return path(host.directory() + "/ackmark-run-" + name);
  }

  /** Passes an address, because a host may know its own name as 127.0.1.1, or not at all. */
  private static String arguments(Host host) {
    String address =
        NodeAddress.lookUp(host.host()).stream()
            .findFirst()
            .map(InetAddress::getHostAddress)
            .orElse("0.0.0.0")
            .replaceFirst("%.*", ""); // names an interface of this machine
    String listen = (address.contains(":") ? "[" + address + "]" : address) + ":" + host.port();
    return "quorum node --for-one-run --id " + host.id() + " --listen " + quoted(listen);
  }

  private static SshNode start(Ssh ssh, Host host, List<String> call)
      throws IOException, InterruptedException {
    SshNode node = new SshNode(RemoteShell.call(ssh, host.ssh(), call));
    try {
      Optional<String> line = node.shell.next(START_TIMEOUT, "check that ackmark starts there");
      if (line.isEmpty()) {
        throw new NodeException(failure(host, node.shell));
      }
      if (line.get().equals(NodeProcess.PORT_TAKEN)) {
        throw new BindException(failure(host, node.shell));
      }
      return node;
    } catch (IOException | InterruptedException | RuntimeException e) {
      node.close();
      throw e;
    }
  }

  private static String failure(Host host, RemoteShell shell) throws InterruptedException {
    List<String> errors = shell.errors();
    String all = String.join(" ", errors);
    String node = "node %s on %s".formatted(Names.node(host.id()), host.ssh());
    if (all.contains(
        "unknown option '--for-one-run'")) { // the words of a release, which can't change
      throw new UsageException(
          node + " is an older build of ackmark; install this build there, or use --ssh");
    }
    String said =
        all.contains(ERROR)
            ? all.substring(all.indexOf(ERROR)).replace(ERROR, "").replaceFirst(" \\(--verb.*", "")
            : shell.lastError();
    return node + " did not start: " + said;
  }

  /** Closes nodes at the same time, so that lost hosts do not add up. Ignores an interrupt. */
  public static void closeAll(List<SshNode> nodes) {
    nodes.stream()
        .map(node -> new HelperThread("ackmark-ssh-end", _ -> node.close()).start())
        .toList()
        .forEach(HelperThread::stop);
  }

  /**
   * Ends the node, and blocks until it has deleted its files, but for at most ten seconds. A lost
   * host is no error: its node ends by itself.
   */
  @Override
  public void close() {
    heartbeat.stop();
    shell.close();
  }
}
