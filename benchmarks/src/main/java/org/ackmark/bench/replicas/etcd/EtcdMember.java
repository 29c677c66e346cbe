package org.ackmark.bench.replicas.etcd;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.replicas.node.NodeException;

/**
 * An etcd server running as a child process. It listens only on loopback, and is killed when the
 * parent process exits for any reason. Not thread-safe.
 */
final class EtcdMember implements AutoCloseable {
  private static final String HOST = "127.0.0.1";

  /**
   * A script that execs etcd, and leaves a background shell to kill etcd when standard input
   * closes. The background shell ignores terminal signals.
   */
  private static final String END_WITH_INPUT =
      "exec 3<&0; (trap '' HUP INT TERM; read -r _ <&3; kill -9 $$ 2>/dev/null) & exec \"$@\" 3<&-";

  private static final long KILL_TIMEOUT_S = 10;

  private final Seat seat;
  private final Path output;
  private final Process process;

  /** The name and the ports of a member, which all members must know before the first starts. */
  record Seat(String name, int clientPort, int peerPort) {
    /** Returns its entry in the list of a new cluster. */
    String entry() {
      return name + "=" + url(peerPort);
    }
  }

  /**
   * Starts a member of a new cluster, without waiting for it.
   *
   * @param all the seats of all members, including this one
   * @param folder an empty directory for its data and its output
   */
  EtcdMember(EtcdProgram program, Seat seat, List<Seat> all, Path folder) throws IOException {
    this.seat = seat;
    this.output = folder.resolve("output.txt");
    List<String> words =
        new ArrayList<>(List.of("/bin/sh", "-c", END_WITH_INPUT, "sh", program.path().toString()));
    words.addAll(options(seat, all, folder.resolve("data")));
    ProcessBuilder launch =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(output.toFile());
    // Each option is also a variable: one could switch off syncs, or open another port.
    Set<String> variables = launch.environment().keySet();
    variables.removeIf(name -> name.startsWith("ETCD_") && !name.equals("ETCD_UNSUPPORTED_ARCH"));
    this.process = launch.start();
  }

  private static List<String> options(Seat seat, List<Seat> all, Path data) {
    return List.of(
        "--name=" + seat.name,
        "--data-dir=" + data,
        "--listen-client-urls=" + url(seat.clientPort),
        "--advertise-client-urls=" + url(seat.clientPort),
        "--listen-peer-urls=" + url(seat.peerPort),
        "--initial-advertise-peer-urls=" + url(seat.peerPort),
        "--initial-cluster=" + String.join(",", all.stream().map(Seat::entry).toList()),
        EtcdProgram.QUOTA);
  }

  private static String url(int port) {
    return "http://" + HOST + ":" + port;
  }

  /** Returns the address on which it serves clients. */
  InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.ofLiteral(HOST), seat.clientPort);
  }

  /** Returns its metrics. Blocks while it is asked, and fails unless it serves clients. */
  EtcdMetrics metrics() throws IOException {
    try {
      return EtcdMetrics.from(url(seat.clientPort));
    } catch (IOException e) {
      requireAlive();
      throw new IOException("etcd " + seat.name + " does not answer: " + e.getMessage(), e);
    }
  }

  /** Throws with the member's last line of output if the member has exited. */
  void requireAlive() throws IOException {
    if (!process.isAlive()) {
      List<String> lines = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
      throw new NodeException(
          "etcd %s exited with code %s%s"
              .formatted(
                  seat.name, process.exitValue(), lines.isEmpty() ? "" : ": " + lines.getLast()));
    }
  }

  /** Kills the member, but keeps its files. Blocks until it has ended. */
  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    if (process.onExit().completeOnTimeout(null, KILL_TIMEOUT_S, TimeUnit.SECONDS).join() == null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
