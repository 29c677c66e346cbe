package org.ackmark.results.model.environment;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Parameters;

/**
 * The hardware and software of the machine during a benchmark run, stored in {@code
 * environment.json}. Immutable.
 *
 * @param fingerprint hash over the stable facts, see {@link Fingerprint}; null to compute it
 * @param takenAt when the facts were read
 * @param hostName the name of the machine, which is redacted in result files by default
 * @param cpu the processor
 * @param kernel the operating system
 * @param jdk the Java runtime of the program and of its forks
 * @param memory the main memory
 * @param cgroup the limits that the process runs under; absent outside a control group
 * @param targets the directories that were measured
 * @param networkInterfaces the network interfaces; empty if no network was used
 * @param facts all other facts that were read; never part of the fingerprint
 * @param followers the hosts of the other replicas, by the names of their nodes; absent if all
 *     replicas ran on this machine. Since 1.4
 * @param link the link from the leader to this machine; absent unless it is a follower. Since 1.10
 */
@RecordBuilder
public record Environment(
    String fingerprint,
    Instant takenAt,
    String hostName,
    Cpu cpu,
    Kernel kernel,
    Jdk jdk,
    Memory memory,
    Cgroup cgroup,
    List<Target> targets,
    List<NetworkInterface> networkInterfaces,
    Parameters facts,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Environment> followers,
    HostLink link)
    implements EnvironmentBuilder.With {
  /** The fact that counts the CPUs which the run may use, as {@code taskset} or a cpuset says. */
  public static final String ALLOWED_THREADS = "allowedThreads";

  public Environment {
    Checks.present("takenAt", takenAt);
    Checks.present("cpu", cpu);
    Checks.present("kernel", kernel);
    Checks.present("jdk", jdk);
    Checks.present("memory", memory);
    Checks.present("targets", targets);
    targets = List.copyOf(targets);
    networkInterfaces = networkInterfaces == null ? List.of() : List.copyOf(networkInterfaces);
    facts = facts == null ? Parameters.none() : facts;
    followers =
        followers == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(followers));
    followers.forEach(Checks::present);
    fingerprint =
        fingerprint == null
            ? Fingerprint.of(
                Fingerprint.facts(cpu, kernel, jdk, cgroup, targets, networkInterfaces), followers)
            : fingerprint;
  }

  /** Returns on how many CPUs the run was allowed, if it is known to be fewer than all. */
  public Optional<Long> pinnedThreads() {
    return facts
        .value(ALLOWED_THREADS)
        .flatMap(it -> it instanceof Long count ? Optional.of(count) : Optional.empty())
        .filter(count -> count < cpu.threads());
  }

  /** Returns this machine with these followers, and a fingerprint that covers them all. */
  public Environment with(Map<String, Environment> hosts) {
    return with().fingerprint(null).followers(hosts).build();
  }
}
