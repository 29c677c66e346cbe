package org.ackmark.bench.replicas.ssh;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/** Chooses the address at which this machine calls a host that it knows only by its ssh login. */
final class NodeAddress {
  private static final int SERVER_ADDRESS = 2;

  private NodeAddress() {}

  /** Blocks for a lookup. Returns no address if the name is unknown. */
  static List<InetAddress> lookUp(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /**
   * Prefers the address at which ssh arrived. If the name has only other addresses, the host is
   * behind address translation, and its own address is of no use here.
   *
   * @param named the addresses that the host's name has on this machine
   * @param connection the value of {@code SSH_CONNECTION} on the host
   */
  static Optional<InetAddress> choose(List<InetAddress> named, String connection) {
    Optional<InetAddress> arrived = arrived(connection);
    return named.stream()
        .filter(address -> arrived.equals(Optional.of(address)))
        .findFirst()
        .or(() -> named.stream().filter(address -> !address.isLoopbackAddress()).findFirst())
        .or(() -> arrived)
        .or(() -> named.stream().findFirst());
  }

  private static Optional<InetAddress> arrived(String connection) {
    String[] words = connection.split(" ", -1);
    try {
      return words.length > SERVER_ADDRESS
          ? Optional.of(InetAddress.ofLiteral(words[SERVER_ADDRESS].replaceFirst("%.*", "")))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // sshd says UNKNOWN if it has no socket
    }
  }
}
