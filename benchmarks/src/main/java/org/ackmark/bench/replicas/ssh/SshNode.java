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
import java.util.function.Supplier;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.HelperThread;
import org.ackmark.bench.replicas.node.Lease;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.NodeProcess;
import org.ackmark.bench.replicas.spec.Hosts.Host;
import org.ackmark.wal.thread.Joining;

/**
 * A node that runs in an ssh session. It keeps its files in a new directory, and ends and deletes
 * them when this process no longer renews its {@link Lease}. If the login drops, a new node starts
 * at the same address, without files. Not thread-safe.
 */
public final class SshNode implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final String ERROR = "ackmark: ";

  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
  private static final Duration LAST_RETRY = Duration.ofSeconds(16);

  private final Ssh ssh;
  private final Host host;
  private final Supplier<List<String>> call; // each time with a new directory
  private final Thread keeper =
      Thread.ofPlatform().daemon().name("ackmark-ssh-keeper").unstarted(this::keep);
  private Session session; // belongs to the keeper while that runs

  /** One login, whose lease is renewed until it is closed. */
  private record Session(RemoteShell shell, HelperThread heartbeat) {
    Session(RemoteShell shell) {
      this(shell, new HelperThread("ackmark-heartbeat", thread -> beat(shell, thread)).start());
    }

    private static void beat(RemoteShell shell, HelperThread thread) {
      while (!thread.stopped() && shell.send("\n")) {
        LockSupport.parkNanos(Lease.RENEWAL.toNanos());
      }
    }

    void close() {
      heartbeat.stop();
      shell.close();
    }
  }

  private SshNode(Ssh ssh, Host host, Supplier<List<String>> call)
      throws IOException, InterruptedException {
    this.ssh = ssh;
    this.host = host;
    this.call = call;
    session = logIn();
    keeper.start();
  }

  /** A node that ends by itself stays away, because another one would hide its failure. */
  private void keep() {
    try {
      while (session.shell.awaitDrop()) {
        session.close();
        session = logInAgain();
      }
    } catch (InterruptedException e) {
      // it is being closed
    }
  }

  private Session logInAgain() throws InterruptedException {
    for (Duration pause = FIRST_RETRY; ; ) {
      Thread.sleep(pause);
      try {
        return logIn();
      } catch (IOException | UsageException e) { // until it returns, measurements name the host
        pause = pause.equals(LAST_RETRY) ? pause : pause.multipliedBy(2);
      }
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
    return new SshNode(
        ssh, host, () -> List.of("serve", newFolder(host), program, arguments(host), secret));
  }

  /**
   * Starts a build that {@link Provisioner} has installed. Blocks until the node listens.
   *
   * @throws BindException if its port is taken
   */
  static SshNode copied(Ssh ssh, Host host, String build, String secret)
      throws IOException, InterruptedException {
    return new SshNode(
        ssh,
        host,
        () ->
            List.of(
                "serve_build", quoted(build), quoted(secret), newFolder(host), arguments(host)));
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

  private Session logIn() throws IOException, InterruptedException {
    Session next = new Session(RemoteShell.call(ssh, host.ssh(), call.get()));
    try {
      Optional<String> line = next.shell.next(START_TIMEOUT, "check that ackmark starts there");
      if (line.isEmpty()) {
        throw new NodeException(failure(host, next.shell));
      }
      if (line.get().equals(NodeProcess.PORT_TAKEN)) {
        throw new BindException(failure(host, next.shell));
      }
      return next;
    } catch (IOException | InterruptedException | RuntimeException e) {
      next.close();
      throw e;
    }
  }

  private static String failure(Host host, RemoteShell shell) throws InterruptedException {
    List<String> errors = shell.errors();
    String all = String.join(" ", errors);
    String node = "node %s on %s".formatted(Names.node(host.id()), host.ssh());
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
    keeper.interrupt();
    Joining.uninterruptibly(keeper);
    session.close();
  }
}
