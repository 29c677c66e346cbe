package org.ackmark.bench.machine;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/** The address and the interface by which this machine reaches another host. Immutable. */
public record LocalEnd(String address, String networkInterface) {
  private static final int ANY_PORT = 9;

  /** Asks the routing table, and sends nothing. Returns empty if there is no route. */
  public static Optional<LocalEnd> towards(String host) {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(host, ANY_PORT));
      String address = socket.getLocalAddress().getHostAddress().replaceFirst("%.*", "");
      return Optional.ofNullable(NetworkInterface.getByInetAddress(socket.getLocalAddress()))
          .map(found -> new LocalEnd(address, found.getName()));
    } catch (SocketException e) {
      return Optional.empty();
    }
  }
}
