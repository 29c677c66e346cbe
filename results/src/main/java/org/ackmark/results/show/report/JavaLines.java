package org.ackmark.results.show.report;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Replication;

/** Writes the Java statements that open a store with the log and the quorum of a row. */
public final class JavaLines {
  /** The defaults of {@code WalOptions}, which this module can't see. A test compares them. */
  private static final Set<String> DEFAULTS =
      Set.of(
          "segmentBytes=67108864",
          "preallocation=recycled",
          "spareSegments=2",
          "bufferBytes=8388608",
          "groupCapBytes=4194304",
          "groupDelayNs=0",
          "groupSiblings=5",
          "groupsInFlight=4",
          "intervalNs=10000000",
          "lagNs=20000000",
          "lagBytes=4194304",
          "idleMarkNs=100000000");

  private static final String ALONE =
      "LogStore store = LogStore.open(disk, log, StoreOptions.BOUNDED);\n";

  private JavaLines() {}

  private static String replicated(Replication on) {
    return """
    // On each follower, with its TcpNetwork (see quorum/OPERATING.md):
    Replica replica = Replica.open(disk, log, true, Workers.threads(self.name()));
    Service service = replica.inBursts();
    network.listen(ownAddress, (_, _) -> service);
    // On the leader, whose callbacks must not block:
    otherAddresses.forEach(network::reach);
    Quorum quorum = new Quorum(%s, %s, %s, Level.%s);
    LogCluster cluster = new LogCluster(self, members, quorum, network, new LocalTimer(),
        Workers.onNetwork(self.name(), network.thread()), LogOptions.DEFAULTS);
    LogOpener leader = QuorumWal.opener(cluster, log, true, own -> network.serve((_, _) -> own));
    LogStore store = LogStore.open(disk, leader, StoreOptions.BOUNDED);
    """
        .formatted(on.replicas(), on.readQuorum(), on.writeQuorum(), on.level());
  }

  /** Returns the statements; empty for a third-party log or another protocol. */
  public static Optional<String> of(
      String variant, Parameters knobs, Optional<Replication> quorum) {
    if (knobs.value("spareSegments").isEmpty()
        || quorum.filter(on -> !on.protocol().equals("log")).isPresent()) {
      return Optional.empty();
    }
    StringBuilder settings = new StringBuilder();
    for (var knob : knobs.without(List.of(CrashedLog.POLICY)).values().entrySet()) {
      String text = knob.getValue().toString().toLowerCase(Locale.ROOT).replace('_', '-');
      if (!DEFAULTS.contains(knob.getKey() + "=" + text)) {
        settings.append(",\n    Map.entry(\"%s\", \"%s\")".formatted(knob.getKey(), text));
      }
    }
    String options =
        settings.isEmpty()
            ? "Variant." + variant.toUpperCase(Locale.ROOT).replace('-', '_')
            : "Map.ofEntries(\n    Map.entry(\"variant\", \"%s\")%s)".formatted(variant, settings);
    return Optional.of(
        "Disk disk = new PosixDisk(directory);\n"
            + "LogOpener log = LogOpener.of(WalOptions.of(%s));\n".formatted(options)
            + quorum.map(JavaLines::replicated).orElse(ALONE));
  }
}
