package org.ackmark.bench.replicas.ssh;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Login;

/** Chooses the address at which this machine calls the host of an ssh login. */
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
   * Blocks for a lookup. Returns the data address of a login; empty if it names none.
   *
   * @throws UsageException if that is not the address of one host
   */
  static Optional<InetAddress> given(Login login) {
    return login
        .dataAddress()
        .map(name ->
            lookUp(name).stream()
                .filter(address -> !address.isAnyLocalAddress() && !address.isMulticastAddress())
                .findFirst()
                .orElseThrow(() ->
                    new UsageException(
                        "the data address '%s' of %s names no host here; after '=' write an IP address of that host"
                            .formatted(name, login.destination()))));
  }

  /**
   * Prefers the address at which ssh arrived. If the name has only other addresses, the host is
   * behind address translation, and its own address is of no use here. Neither is its loopback, at
   * which a tunnel may end.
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
        .or(() -> arrived.filter(address -> !address.isLoopbackAddress()))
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
