package org.ackmark.bench.replicas.spec;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
import org.ackmark.bench.input.YamlNode.Sequence;
import org.ackmark.bench.input.YamlReader;
import org.ackmark.bench.replicas.spec.Hosts.Host;
import org.ackmark.quorum.Quorum;

/**
 * Parses and validates the YAML file that lists replica hosts. Errors are thrown as a {@link
 * UsageException} with the position in the file.
 */
final class HostsReader {
  private static final List<String> KEYS =
      List.of("secretFile", "tls", "patience", "zone", "hosts");
  private static final List<String> HOST_KEYS =
      List.of("id", "address", "ssh", "command", "directory", "zone");
  private static final List<String> TLS_KEYS = List.of("certificate", "key", "authority");
  private static final Rule<Long> TIMEOUT_NS = Rule.between("100ms", "1h");
  private static final int MAX_PORT = 65_535;
  private static final Rule<Integer> ID = Rule.count(1, Quorum.MOST_REPLICAS - 1);
  private static final Rule<String> ADDRESS =
      Rule.text()
          .demanding(
              text ->
                  text.matches("[^:\\s]+:[0-9]{1,5}|\\[[0-9a-fA-F:.]+]:[0-9]{1,5}")
                      && isPort(text.substring(text.lastIndexOf(':') + 1)),
              "must be host:port, such as 10.0.0.2:7400");

  private HostsReader() {}

  private static boolean isPort(String digits) {
    int port = Integer.parseInt(digits);
    return port > 0 && port <= MAX_PORT;
  }

  /** Reads a file. Blocks only while it reads. */
  static Hosts read(Path file) {
    Fields fields = new Fields(YamlReader.read(file, "hosts file"), KEYS);
    YamlNode list = fields.requiredNode("hosts");
    if (!(list instanceof Sequence)) {
      throw new UsageException(list.place(), "'hosts' must be a list, not " + list.kind());
    }
    List<Host> hosts = new ArrayList<>();
    String zone = fields.one("zone", ZonesReader.NAME, null);
    for (YamlNode item : Fields.items("hosts", list)) {
      Host host = host(item, hosts);
      requireZone(item, host, zone, hosts);
      hosts.add(host);
    }
    hosts.sort(Comparator.comparingInt(Host::id));
    requireNoGap(list, hosts);
    return new Hosts(
        hosts,
        fields.one("secretFile", Rule.text(), null),
        keys(fields),
        fields.one("patience", TIMEOUT_NS, Hosts.DEFAULT_PATIENCE_NS),
        zone);
  }

  private static void requireZone(YamlNode item, Host host, String own, List<Host> before) {
    if (own == null && host.zone() != null) {
      throw new UsageException(
          item.place(),
          "host %s has a 'zone', so the measuring machine needs one too: add a top-level 'zone'"
              .formatted(host.id()));
    }
    if (own != null && host.zone() == null) {
      throw new UsageException(
          item.place(),
          "host %s has no 'zone', but the measuring machine has one".formatted(host.id()));
    }
    if (own != null) {
      List<String> zones = Stream.concat(Stream.of(own), before.stream().map(Host::zone)).toList();
      ZonesReader.distinct(host.zone(), zones, item.place());
    }
  }

  private static Hosts.Keys keys(Fields fields) {
    if (fields.node("tls").isEmpty()) {
      return null;
    }
    Fields tls = fields.section("tls", TLS_KEYS);
    return new Hosts.Keys(
        tls.required("certificate", Rule.text()),
        tls.required("key", Rule.text()),
        tls.required("authority", Rule.text()));
  }

  private static Host host(YamlNode item, List<Host> before) {
    Fields fields = new Fields(item.mapping("a host"), HOST_KEYS);
    String address = fields.required("address", ADDRESS);
    int colon = address.lastIndexOf(':');
    Host host =
        new Host(
            fields.required("id", ID),
            address.substring(0, colon).replaceAll("^\\[|]$", ""),
            Integer.parseInt(address.substring(colon + 1)),
            fields.one("ssh", Rule.text(), null),
            fields.one("command", Rule.text(), "ackmark"),
            fields.one("directory", Rule.text(), "ackmark-node"),
            fields.one("zone", ZonesReader.NAME, null));
    requireOnce(item, host, before);
    return host;
  }

  private static void requireOnce(YamlNode item, Host host, List<Host> before) {
    for (Host other : before) {
      if (other.id() == host.id()) {
        throw new UsageException(item.place(), "id " + host.id() + " is used by two hosts");
      }
      if (other.host().equals(host.host()) && other.port() == host.port()) {
        throw new UsageException(
            item.place(),
            "hosts %s and %s have the same address, %s:%s"
                .formatted(other.id(), host.id(), host.host(), host.port()));
      }
    }
  }

  private static void requireNoGap(YamlNode list, List<Host> hosts) {
    for (int i = 0; i < hosts.size(); i++) {
      if (hosts.get(i).id() != i + 1) {
        throw new UsageException(
            list.place(),
            "there is no host with id %s: host ids must be consecutive from 1; replica 0 runs in the measuring process"
                .formatted(i + 1));
      }
    }
  }
}
