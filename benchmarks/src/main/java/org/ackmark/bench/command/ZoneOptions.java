package org.ackmark.bench.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.SourceLocation;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.input.YamlNode;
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
              + " three-zones, three-regions, or a YAML file; repeatable. For real hosts, set the"
              + " zones in the --hosts file.")
  private List<String> sources;

  @Option(
      names = "--leader",
      paramLabel = "ZONE",
      description = "Put the leader into this zone; repeatable (default: try each).")
  private List<String> leaders;

  /** Returns the name or the path of the zones; empty if the replicas have none. */
  Optional<String> source(HostOptions hosts) {
    Path hostsFile = hosts.file();
    String source = sources == null ? null : String.join(",", sources);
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
  public List<Zones> zones(HostOptions hosts) {
    List<Zones> zones =
        source(hosts)
            .map(text -> Zones.readAll(new YamlNode.Scalar(SourceLocation.of("--zones"), text)))
            .orElse(List.of());
    if (sources != null && !zones.stream().allMatch(Zones::emulated)) {
      throw new UsageException(
          "--zones %s lists real hosts; use --hosts instead".formatted(String.join(",", sources)));
    }
    return zones;
  }

  /**
   * Returns the zones for the leader; empty if each is to be tried.
   *
   * @throws UsageException if one is in none of these networks
   */
  public List<String> leaders(List<Zones> among) {
    return leaders == null
        ? List.of()
        : OptionValues.read(
            "--leader", String.join(",", leaders), text -> Zones.named(among, text));
  }
}
