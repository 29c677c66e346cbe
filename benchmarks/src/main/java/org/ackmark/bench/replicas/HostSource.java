package org.ackmark.bench.replicas;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.replicas.spec.Login;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.ssh.SshHosts;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.text.Wrapping;

/**
 * The other hosts of a command: none, those of a hosts file, or the logins of {@code --ssh}. A run
 * is planned before any host is contacted, so the nodes of logins have addresses and a secret only
 * while they are {@linkplain #start started}. Any thread may read the hosts.
 */
public final class HostSource {
  private final List<Login> logins;
  private volatile Hosts hosts; // null if there are none

  private HostSource(List<Login> logins, Hosts hosts) {
    this.logins = List.copyOf(logins);
    this.hosts = hosts;
  }

  /** Returns the hosts of a file, or none. */
  public static HostSource listed(Optional<Hosts> hosts) {
    return new HostSource(List.of(), hosts.orElse(null));
  }

  public static HostSource of(List<Login> logins) {
    return new HostSource(logins, SshHosts.planned(logins));
  }

  public Optional<Hosts> hosts() {
    return Optional.ofNullable(hosts);
  }

  /** Returns the logins of {@code --ssh}, in the order of their replicas; empty without it. */
  public List<Login> logins() {
    return logins;
  }

  /**
   * Starts the nodes of the logins, if there are any. Blocks and fails like {@link SshHosts#start}.
   *
   * @return what ends the nodes, and removes their data
   */
  public Closeable start(PrintStream notes) throws IOException, InterruptedException {
    return start(notes, Long.MAX_VALUE);
  }

  /** Like {@link #start(PrintStream)}, for a command that must end within this time. */
  public Closeable start(PrintStream notes, long timeLimitNs)
      throws IOException, InterruptedException {
    if (logins.isEmpty()) {
      return () -> {};
    }
    SshHosts started = SshHosts.start(logins, note -> notes.println(wrapped(note)), timeLimitNs);
    hosts = started.hosts();
    return started::close;
  }

  /** Says which hosts each of these quorums uses, and which stay unused; empty without hosts. */
  public Optional<String> use(Stream<Replication> replications) {
    List<Integer> sizes =
        replications
            .filter(on -> on.placement() == Placement.HOSTS)
            .map(on -> on.quorum().n())
            .filter(n -> n > 1)
            .distinct()
            .sorted()
            .toList();
    if (hosts == null || sizes.isEmpty()) {
      return Optional.empty();
    }
    List<String> names = new ArrayList<>(List.of("this machine"));
    hosts
        .hosts()
        .forEach(
            it -> names.add(logins.isEmpty() ? it.host() : logins.get(it.id() - 1).destination()));
    List<String> parts = new ArrayList<>();
    sizes.forEach(n -> parts.add(n + " replicas on " + Phrases.listed("and", names.subList(0, n))));
    if (sizes.getLast() < names.size()) {
      parts.add("unused: " + String.join(", ", names.subList(sizes.getLast(), names.size())));
    }
    return Optional.of(wrapped("hosts: " + String.join("; ", parts)));
  }

  private static String wrapped(String note) {
    return String.join(System.lineSeparator(), Wrapping.lines(note, TerminalWidth.columns(), 2));
  }
}
