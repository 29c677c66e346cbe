package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;
import org.ackmark.quorum.Quorum;

/**
 * A network namespace on this machine, connected to this process's namespace by a pair of virtual
 * interfaces. A replica inside the namespace appears on the network as a separate host. Needs root
 * and iproute2 (ip-netns(8), veth(4), tc-tbf(8)). Not thread-safe.
 */
public final class Namespace implements AutoCloseable {
  private static final String PREFIX = "ackmark-";
  private static final Path NAMED = Path.of("/var/run/netns"); // see ip-netns(8)
  private static final int ADDRESSES_EACH = 4; // a /30
  private static final Duration TOOL_TIMEOUT = Duration.ofMinutes(1);
  private static final int NETWORKS = 250;
  private static final String BURST_BYTES = "65536"; // frames up to this size pass without delay

  final String name;
  private final String outside;
  final String inside;
  private final String network;
  private final int base;

  private Namespace(long process, int number) {
    this.name = PREFIX + process + "-" + number;
    this.outside = "am" + process + "-" + number + "o";
    this.inside = "am" + process + "-" + number + "i";
    this.network = "10.77." + process % NETWORKS + ".";
    this.base = ADDRESSES_EACH * number;
  }

  /**
   * Creates a namespace. First removes the namespaces left by earlier processes.
   *
   * @param number number among the namespaces of this process, from 0
   * @param bandwidthBytesPerSecond limit in each direction; 0 for none
   * @throws NodeException if that is not possible here
   */
  public static Namespace make(int number, long bandwidthBytesPerSecond)
      throws IOException, InterruptedException {
    removeLeftovers();
    Namespace made = new Namespace(ProcessHandle.current().pid(), number);
    try {
      made.connect();
      if (bandwidthBytesPerSecond > 0) {
        made.bound(bandwidthBytesPerSecond);
      }
      return made;
    } catch (IOException | InterruptedException e) {
      made.close();
      throw e;
    }
  }

  private void connect() throws IOException, InterruptedException {
    run("ip netns add " + name);
    run("ip link add %s type veth peer name %s netns %s".formatted(outside, inside, name));
    run("ip address add %s/30 dev %s".formatted(network + (base + 1), outside));
    run("ip link set " + outside + " up");
    run("ip -n %s address add %s/30 dev %s".formatted(name, address(), inside));
    run("ip -n %s link set %s up".formatted(name, inside));
    run("ip -n %s link set lo up".formatted(name));
  }

  private void bound(long bytesPerSecond) throws IOException, InterruptedException {
    String limit = // tc calls bytes per second bps
        " root tbf rate %sbps burst %s latency 1s".formatted(bytesPerSecond, BURST_BYTES);
    run("tc qdisc add dev " + outside + limit);
    run("tc -n " + name + " qdisc add dev " + inside + limit);
  }

  /** Returns the address of its end of the link, which this process can reach. */
  String address() {
    return network + (base + 2);
  }

  /** Returns the argument prefix that runs a command in the namespace. */
  List<String> prefix() {
    return List.of("ip", "netns", "exec", name);
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // a pending interrupt would kill the cleanup
    try {
      if (names().contains(name)) {
        run("ip netns delete " + name);
      }
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Removes the namespaces of one process. If it had none, this needs neither root nor ip. */
  public static void removeThoseOf(long process) throws IOException {
    for (int number = 0; number < Quorum.MOST_REPLICAS; number++) {
      Namespace left = new Namespace(process, number);
      if (Files.exists(NAMED.resolve(left.name))) {
        left.close();
      }
    }
  }

  /** Removes the namespaces of processes that have ended. */
  private static void removeLeftovers() throws IOException, InterruptedException {
    for (String each : names()) {
      String[] parts = each.split("-");
      boolean ours = each.startsWith(PREFIX) && parts.length == 3 && parts[1].matches("[0-9]{1,9}");
      if (ours && ProcessHandle.of(Long.parseLong(parts[1])).isEmpty()) {
        run("ip netns delete " + each);
      }
    }
  }

  private static List<String> names() throws IOException, InterruptedException {
    return run("ip netns list").lines().map(line -> line.split(" ")[0]).toList();
  }

  static String run(String command) throws IOException, InterruptedException {
    try {
      return Tool.of(List.of(command.split(" ")), TOOL_TIMEOUT).run();
    } catch (ToolException e) {
      throw new NodeException(
          switch (e.reason()) {
            case NOT_STARTED -> "network namespaces need iproute2 (ip, tc): " + e.getMessage();
            case EXIT_CODE ->
                "network namespaces need root: '%s' failed: %s"
                    .formatted(command, e.output().strip());
            case KILLED -> e.getMessage();
          });
    }
  }
}
