package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Zones;
import picocli.CommandLine.Option;

/** Command-line options that assign replicas and their leader to availability zones. */
public final class ZoneOptions {
  @Option(
      names = "--zones",
      paramLabel = "NAME|FILE",
      description =
          "Run each replica in its own process, and emulate the network between their zones: rack,"
              + " three-zones, three-regions, or a YAML file. For real hosts, set the zones in the"
              + " --hosts file.")
  private String source;

  @Option(
      names = "--leader",
      paramLabel = "ZONE",
      description = "Put the leader into this zone (default: try each).")
  private String leader;

  /** Returns the name or the path of the zones; empty if the replicas have none. */
  Optional<String> source(HostOptions hosts) {
    Path hostsFile = hosts.file();
    if (source != null && hosts.bySsh()) {
      throw new UsageException(
          "--zones emulates a network and can't be combined with --ssh; give each host a 'zone' in"
              + " a file for --hosts");
    }
    if (source != null && hostsFile != null) {
      throw new UsageException(
          "--zones emulates a network and can't be combined with --hosts; give each host a 'zone'"
              + " in "
              + hostsFile);
    }
    return hostsFile == null
        ? Optional.ofNullable(source)
        : Hosts.read(hostsFile).zones().map(_ -> hostsFile.toAbsolutePath().toString());
  }

  /** Reads the zones of {@code --zones} or of the hosts; empty if the replicas have none. */
  public Optional<Zones> zones(HostOptions hosts) {
    Optional<Zones> zones = source(hosts).map(Zones::read);
    if (source != null && !zones.orElseThrow().emulated()) {
      throw new UsageException(
          "--zones %s lists real hosts; use --hosts instead".formatted(source));
    }
    return zones;
  }

  /** Returns the zone for the leader as it was typed; empty if each is to be tried. */
  public Optional<String> leader() {
    return Optional.ofNullable(leader);
  }

  /**
   * Returns the zone for the leader; empty if each is to be tried.
   *
   * @throws UsageException if it is not one of these zones
   */
  public Optional<String> leader(Zones among) {
    return leader().map(text -> OptionValues.read("--leader", text, among::named));
  }
}
