package org.ackmark.bench.replicas;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.bench.replicas.node.ControlMessage;
import org.ackmark.bench.replicas.node.Names;
import org.ackmark.bench.replicas.node.NodeException;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.json.Redactor;

/**
 * What the doctor and a short probe of the disk found on the host of each follower. Immutable.
 *
 * @param findings host by host; each names its node
 */
public record HostDiagnoses(List<Finding> findings) {
  /** The result without followers. */
  public static final HostDiagnoses NONE = new HostDiagnoses(List.of());

  private static final String PROBE = "H04";

  public HostDiagnoses {
    findings = List.copyOf(findings);
  }

  /**
   * Examines the hosts of running nodes. They take turns, or those that share a disk would find it
   * busy. Blocks for some seconds for each. A node that fails or does not answer gets a warning.
   *
   * @param neededBytes space that the run needs on each host
   * @param allowBusy whether a busy disk only causes a warning
   * @throws IOException if the secret or the keys can't be read
   */
  public static HostDiagnoses of(Hosts hosts, long neededBytes, boolean allowBusy)
      throws IOException, InterruptedException {
    ControlMessage request = new ControlMessage.Examine(neededBytes, allowBusy);
    List<Finding> findings = new ArrayList<>();
    try (RemoteNodes nodes = HostList.connect(hosts, hosts.hosts())) {
      for (Hosts.Host host : hosts.hosts()) {
        NodeId node = Names.node(host.id());
        try {
          findings.addAll(found(node.name(), nodes.ask(node, request)));
        } catch (NodeException e) {
          String why = Redactor.standard().hidingName(host.host(), "host").redact(e.getMessage());
          findings.add(notExamined(node.name(), why));
        }
      }
    }
    return new HostDiagnoses(findings);
  }

  private static List<Finding> found(String node, ControlMessage reply) {
    if (!(reply instanceof ControlMessage.Examined examined) || examined.findings().isEmpty()) {
      return List.of(notExamined(node, "its answer holds no findings"));
    }
    List<Finding> findings = new ArrayList<>(examined.findings());
    if (examined.syncNs() > 0) {
      String time = Quantities.time(examined.syncNs());
      findings.add(
          new Finding(PROBE, Finding.Severity.OK, "mean write and sync of 4 KiB", time, null));
    }
    return findings.stream().map(finding -> finding.on(node)).toList();
  }

  private static Finding notExamined(String node, String why) {
    return Finding.notExamined(node, why, "run ackmark doctor on that host, then repeat the run");
  }

  /** Returns a line with the time of a sync on each host; empty if none was probed. */
  public String text() {
    String times =
        findings.stream()
            .filter(finding -> finding.id().equals(PROBE))
            .map(finding -> finding.node() + " " + finding.evidence())
            .collect(Collectors.joining(", "));
    return times.isEmpty() ? "" : TerminalWidth.beside("write and sync of 4 KiB: ", times);
  }
}
