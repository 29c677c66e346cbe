package org.ackmark.quorum.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * The name and replica addresses of an Apache Ratis group. All replicas and clients must use the
 * same values. Immutable.
 *
 * @param name the group's name. Ratis' identifier is derived from it, so groups with different
 *     names never mix
 * @param addresses the addresses of the replicas; a replica is identified by its position in this
 *     list
 */
public record RatisGroup(String name, List<InetSocketAddress> addresses) {
  /** Validates the arguments and copies the list. */
  public RatisGroup {
    addresses = List.copyOf(addresses);
    if (name.isBlank() || addresses.isEmpty()) {
      throw new IllegalArgumentException("name=" + name + " addresses=" + addresses);
    }
    if (new HashSet<>(addresses).size() != addresses.size()) {
      throw new IllegalArgumentException("addresses=" + addresses + ": one address occurs twice");
    }
    for (InetSocketAddress address : addresses) {
      if (address.isUnresolved() || address.getPort() == 0) {
        throw new IllegalArgumentException("address=" + address + " is unresolved or has port 0");
      }
    }
  }

  /**
   * Returns a group of the replicas at these addresses of the form {@code host:port}.
   *
   * @throws IllegalArgumentException when a host is unknown or a port is missing
   */
  public static RatisGroup of(String name, List<String> addresses) {
    return new RatisGroup(name, addresses.stream().map(RatisGroup::parsed).toList());
  }

  /**
   * Returns a group of n replicas that all run on this machine, in this process or in others, at
   * loopback addresses that were free a moment ago.
   *
   * @throws IllegalArgumentException when n is not positive
   * @throws IOException when no ports are free
   */
  public static RatisGroup onThisMachine(String name, int n) throws IOException {
    return new RatisGroup(name, LoopbackAddresses.free(n));
  }

  private static InetSocketAddress parsed(String address) {
    int colon = address.lastIndexOf(':');
    if (colon < 1 || !address.substring(colon + 1).matches("\\d{1,5}")) {
      throw new IllegalArgumentException("address=" + address + " is not host:port");
    }
    int port = Integer.parseInt(address.substring(colon + 1));
    return new InetSocketAddress(address.substring(0, colon), port);
  }

  /** The number of replicas. */
  public int n() {
    return addresses.size();
  }

  /** Whether only this machine can reach the group. */
  boolean onLoopback() {
    return addresses.stream()
        .map(InetSocketAddress::getAddress)
        .allMatch(InetAddress::isLoopbackAddress);
  }

  RaftGroupId id() {
    return RaftGroupId.valueOf(UUID.nameUUIDFromBytes(name.getBytes(UTF_8)));
  }

  static RaftPeerId peer(int index) {
    return RaftPeerId.valueOf("r" + index);
  }

  /** The replica's position in the list. */
  static int index(RaftPeerId peer) {
    return Integer.parseInt(peer.toString().substring(1));
  }

  RaftGroup raft() {
    List<RaftPeer> peers = new ArrayList<>();
    for (InetSocketAddress address : addresses) {
      peers.add(
          RaftPeer.newBuilder().setId(peer(peers.size())).setAddress(written(address)).build());
    }
    return RaftGroup.valueOf(id(), peers);
  }

  /** Ratis itself would ask the name service for the name of an address, and use that. */
  private static String written(InetSocketAddress address) {
    String host = address.getHostString();
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + address.getPort();
  }

  /**
   * Addresses on this machine for replicas that must know each other's ports before they start, and
   * that must find them free again after a restart.
   *
   * <p>Linux accepts all of 127.0.0.0/8, so each process has an address of its own there: neither
   * another process nor an outgoing connection, whose ports the system chooses on 127.0.0.1, can
   * take a port while its replica is down. Systems without such addresses use 127.0.0.1.
   */
  private static final class LoopbackAddresses {
    private static final int FIRST_PORT = 10_000;
    private static final int PORTS =
        22_000; // below those that systems give to outgoing connections
    private static final int PORTS_OF_A_PROCESS =
        251; // only processes that share 127.0.0.1 need it

    private static final long PID = ProcessHandle.current().pid();
    private static final InetAddress HOST = ownHost();
    private static final AtomicInteger NEXT = new AtomicInteger();

    private LoopbackAddresses() {}

    /** Returns that many addresses that were free a moment ago, cycling through the port range. */
    static List<InetSocketAddress> free(int count) throws IOException {
      List<InetSocketAddress> free = new ArrayList<>();
      for (int tries = 0; free.size() < count; tries++) {
        if (tries == PORTS) {
          throw new BindException(
              "%s has fewer than %s free ports in the range that starts at port %s"
                  .formatted(HOST, count, FIRST_PORT));
        }
        InetSocketAddress next = new InetSocketAddress(HOST, nextPort());
        if (isFree(next)) {
          free.add(next);
        }
      }
      return free;
    }

    private static int nextPort() {
      return FIRST_PORT + Math.floorMod(PID * PORTS_OF_A_PROCESS + NEXT.getAndIncrement(), PORTS);
    }

    private static InetAddress ownHost() {
      try {
        byte[] own = {127, (byte) (64 | PID >> 16 & 63), (byte) (PID >> 8), (byte) PID};
        InetAddress host = InetAddress.getByAddress(own);
        return isFree(new InetSocketAddress(host, 0)) ? host : InetAddress.getLoopbackAddress();
      } catch (IOException e) {
        return InetAddress.getLoopbackAddress();
      }
    }

    private static boolean isFree(InetSocketAddress address) throws IOException {
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(address);
        return true;
      } catch (BindException e) {
        return false;
      }
    }
  }
}
