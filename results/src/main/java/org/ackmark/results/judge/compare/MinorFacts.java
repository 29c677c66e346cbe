package org.ackmark.results.judge.compare;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ackmark.results.model.environment.Device;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.model.environment.NetworkInterface;

/**
 * Extracts the machine properties that may affect benchmark results but are not used to identify
 * the machine (see {@code Fingerprint}). The current time, uptime and bogomips are omitted, because
 * they differ between any two runs.
 */
final class MinorFacts {
  /** A smaller relative change is unlikely to explain a changed result. */
  private static final double MIN_SHARE = 0.1;

  private static final double MIN_LOAD = 0.5;

  private MinorFacts() {}

  /** Returns the facts for which any change is reported. */
  static SortedMap<String, String> exact(Environment environment) {
    SortedMap<String, String> facts = new TreeMap<>();
    put(facts, "cpu.microcode", environment.cpu().microcode());
    put(facts, "kernel.clockSource", environment.kernel().clockSource());
    put(facts, "jdk.vmName", environment.jdk().vmName());
    put(facts, "jdk.arguments", environment.jdk().arguments());
    put(facts, "jdk.assertionsEnabled", environment.jdk().assertionsEnabled());
    put(facts, "networkInterfaces.links", links(environment.networkInterfaces()));
    environment.facts().values().forEach((name, value) -> put(facts, "facts." + name, value));
    facts.remove("facts." + Environment.ALLOWED_THREADS); // a stable fact
    return facts;
  }

  /** Returns the identifying facts, which are reported as different but never shown. */
  static SortedMap<String, String> names(Environment environment) {
    SortedMap<String, String> names = new TreeMap<>();
    put(names, "hostName", environment.hostName());
    for (int i = 0; i < environment.targets().size(); i++) {
      List<Device> devices = environment.targets().get(i).devices();
      for (int j = 0; j < devices.size(); j++) {
        put(names, "targets[" + i + "].devices[" + j + "].serial", devices.get(j).serial());
      }
    }
    return names;
  }

  /** Returns the quantities that always vary, which are reported only if {@link #far} apart. */
  static SortedMap<String, Number> quantities(Environment environment) {
    SortedMap<String, Number> quantities = new TreeMap<>();
    quantities.put("kernel.loadAverage", environment.kernel().loadAverage());
    quantities.put("memory.totalBytes", environment.memory().totalBytes());
    quantities.put("memory.availableBytes", environment.memory().availableBytes());
    for (int i = 0; i < environment.targets().size(); i++) {
      quantities.put("targets[" + i + "].freeBytes", environment.targets().get(i).freeBytes());
    }
    quantities.values().removeIf(Objects::isNull);
    return quantities;
  }

  static boolean far(String fact, double before, double after) {
    double change = Math.abs(after - before);
    return fact.endsWith("loadAverage")
        ? change >= MIN_LOAD
        : change >= MIN_SHARE * Math.max(before, after) && change > 0;
  }

  private static List<String> links(List<NetworkInterface> interfaces) {
    return interfaces.stream()
        .filter(NetworkInterface::physical)
        .map(nic -> nic.speedMbps() + " Mbps, MTU " + nic.mtuBytes())
        .map(link -> link.replace("null", "unknown"))
        .sorted()
        .toList();
  }

  private static void put(Map<String, String> facts, String name, Object value) {
    if (value != null) {
      facts.put(name, value.toString());
    }
  }
}
