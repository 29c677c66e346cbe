package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.node.NodeServer;
import org.ackmark.bench.replicas.node.ReplicaConfig;
import org.ackmark.bench.replicas.node.ReservedPort;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Hosts.Host;
import org.ackmark.bench.replicas.ssh.Ssh;
import org.ackmark.bench.replicas.ssh.SshNode;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.tcp.TcpOptions;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostListIT {
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
  private static final ReplicaConfig FOLLOWER =
      new ReplicaConfig(
          ReplicaConfig.Role.FOLLOWER,
          WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20),
          Level.SYNCED,
          false);

  @TempDir private Path folder;

  @Test
  void shouldQuoteSpacesForSshAndEndWithTheCoordinator() throws Exception {
    Path odd = Files.createDirectories(folder.resolve("it's a $(touch pwned) folder"));
    Path secret = Files.writeString(odd.resolve("the secret"), "a secret of the tests alone");
    Path directory = odd.resolve("the data");
    try (ReservedPort port = new ReservedPort()) {
      Host host =
          new Host(
              1, "127.0.0.1", port.number(), "me@there", program(odd), directory.toString(), null);
      Hosts hosts =
          new Hosts(List.of(host), secret.toString(), null, TimeUnit.SECONDS.toNanos(60), null);
      try (HostList _ = HostList.start(hosts, ssh(remoteShell()))) {
        List<HostList.Described> nodes = HostList.describe(hosts);
        assertEquals(Names.node(1), nodes.getFirst().node());
        assertTrue(Files.exists(directory));
      }
    }
    assertFalse(Files.exists(directory), "the node has left what it created");
  }

  /** By this exception {@code --ssh} knows to try the next port. */
  @Test
  void shouldTellATakenPortFromOtherFailuresOfANode() throws Exception {
    Path secret = Files.writeString(folder.resolve("secret"), "a secret of the tests alone");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String data = folder.resolve("data").toString();
      Host host =
          new Host(1, "127.0.0.1", taken.getLocalPort(), "me@there", program(folder), data, null);
      Ssh ssh = ssh(remoteShell());
      assertThrows(BindException.class, () -> SshNode.listed(ssh, host, secret.toString()));
      assertThrows(NodeException.class, () -> SshNode.listed(ssh, host, secret + "-missing"));
    }
  }

  @Test
  void shouldTakeATildeForTheHomeOnThatHost() throws Exception {
    script("node", "printf '%s\\n' \"$@\" >\"$HOME/words\"; echo 'it listens on a port'");
    Path ssh = script("ssh", "shift 2; HOME='%s' sh -c \"$*\"".formatted(folder));
    Host host = new Host(1, "127.0.0.1", 7400, "me@there", "~/node", "~/it's $my/~/data", null);
    Hosts hosts = new Hosts(List.of(host), "~/secret", null, TIMEOUT_NS, null);
    HostList.start(hosts, ssh(ssh.toString())).close();
    List<String> words = Files.readAllLines(folder.resolve("words"));
    assertEquals(folder + "/secret", words.get(words.indexOf("--secret-file") + 1));
    assertTrue(words.getLast().startsWith(folder + "/it's $my/~/data/"), words.toString());
    assertTrue(HostList.here("~/secret").isAbsolute());
    assertEquals(Path.of("my/~/secret"), HostList.here("my/~/secret"));
  }

  @Test
  void shouldReportTheErrorOfSsh() throws IOException {
    Path ssh = script("ssh", "echo \"ssh: could not resolve hostname $2\" >&2; exit 255");
    Host host = new Host(1, "127.0.0.1", 7400, "nowhere", "ackmark", "data", null);
    Hosts hosts = new Hosts(List.of(host), "secret", null, TIMEOUT_NS, null);
    NodeException failed =
        assertThrows(NodeException.class, () -> HostList.start(hosts, ssh(ssh.toString())));
    assertEquals(
        "can't log in to nowhere (ssh: could not resolve hostname nowhere); make 'ssh nowhere true'"
            + " work without a prompt",
        failed.getMessage());
  }

  @Test
  void shouldSayWhichHostDoesNotAnswer() throws Exception {
    try (ReservedPort port = new ReservedPort()) {
      Hosts hosts =
          new Hosts(List.of(host("127.0.0.1", port.number())), null, null, TIMEOUT_NS, null);
      NodeException failed = assertThrows(NodeException.class, () -> HostList.describe(hosts));
      String said = failed.getMessage();
      assertTrue(said.startsWith("node byzantium at 127.0.0.1:"), said);
      assertTrue(said.contains("has not answered for 3 s: can't be reached"), said);
    }
  }

  @Test
  void shouldSayWhichNodeCanNotOpenItsLog() throws Exception {
    Files.writeString(folder.resolve("log"), "where its folder would be");
    NodeException failed = assertThrows(NodeException.class, () -> open(folder));
    assertTrue(failed.getMessage().contains("node byzantium at 127.0.0.1:"), failed.toString());
    assertTrue(failed.getMessage().contains("reported an error: log: "), failed.toString());
  }

  @Test
  void shouldSayThatADiskIsFull() throws Exception {
    Process mount =
        new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", folder.toString())
            .redirectErrorStream(true)
            .start();
    assumeTrue(mount.waitFor() == 0, "SKIPPED: a full disk takes root, to mount a small one");
    try {
      NodeException failed = assertThrows(NodeException.class, () -> open(folder));
      assertTrue(failed.getMessage().contains("No space left on device"), failed.toString());
      assertEquals(1, failed.getMessage().lines().count());
    } finally {
      assertEquals(0, new ProcessBuilder("umount", folder.toString()).start().waitFor());
    }
  }

  private static void open(Path directory) throws Exception {
    TcpOptions tcp = TcpOptions.of(NodeServer.CLUSTER);
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    NodeServer.Options options = new NodeServer.Options(1, directory, any, tcp, "test");
    try (NodeServer server = NodeServer.start(options, (_, _) -> {})) {
      TreeMap<NodeId, InetSocketAddress> addresses = new TreeMap<>();
      addresses.put(Names.node(1), server.address());
      TcpOptions session = tcp.withSession("log");
      try (RemoteNodes nodes =
          new RemoteNodes(Names.node(0), addresses, session, null, RemoteNodes.CONNECT_TIMEOUT)) {
        nodes.open(Names.node(1), FOLLOWER);
      }
    }
  }

  private static Ssh ssh(String program) {
    return new Ssh(List.of(program), Duration.ofMinutes(1));
  }

  private static Host host(String name, int port) {
    return new Host(1, name, port, null, "ackmark", "data", null);
  }

  /** Imitates ssh and the remote shell: joins the words and parses them again. */
  private String remoteShell() throws IOException {
    String text =
        """
        [ "$1" = -- ] && [ "$2" = me@there ] || exit 9
        shift 2
        sh -c "$*"
        """;
    return script("ssh", text).toString();
  }

  private static String program(Path folder) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String path = System.getProperty("java.class.path");
    Path file = folder.resolve("ack mark");
    Files.writeString(
        file,
        "#!/bin/sh\nexec %s @%s -cp '%s' org.ackmark.bench.cli.Ackmark \"$@\"\n"
            .formatted(java, Path.of("..", "jvm.options").toAbsolutePath(), path));
    assertTrue(file.toFile().setExecutable(true));
    return file.toString();
  }

  private Path script(String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + text + "\n");
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }
}
