package org.ackmark.bench.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.environment.NetworkInterface;
import org.ackmark.results.model.environment.NetworkLink;

/**
 * Reads the properties of all non-loopback network interfaces from sysfs. Network addresses are not
 * read. Stateless.
 */
final class NetworkReader {
  private NetworkReader() {}

  static List<NetworkInterface> read(KernelFiles files) {
    Path all = files.sys().resolve("class/net");
    return KernelFiles.names(all).stream()
        .filter(name -> !name.equals("lo"))
        .map(name -> read(name, all.resolve(name)))
        .toList();
  }

  private static NetworkInterface read(String name, Path folder) {
    return new NetworkInterface(
        name,
        Files.exists(folder.resolve("device")),
        driver(folder),
        model(folder),
        positive(KernelFiles.number(folder.resolve("speed"))), // -1 if unknown
        positive(KernelFiles.number(folder.resolve("mtu"))),
        link(folder));
  }

  private static NetworkLink link(Path folder) {
    return new NetworkLink(
        KernelFiles.text(folder.resolve("operstate")).orElse(null),
        KernelFiles.text(folder.resolve("duplex")).filter(d -> !d.equals("unknown")).orElse(null),
        queues(folder, "rx-"),
        queues(folder, "tx-"),
        sum(folder, "rx_errors", "tx_errors"),
        sum(folder, "rx_dropped", "tx_dropped"));
  }

  private static Integer queues(Path folder, String prefix) {
    List<String> queues = KernelFiles.names(folder.resolve("queues"));
    return queues.isEmpty()
        ? null
        : Math.toIntExact(queues.stream().filter(name -> name.startsWith(prefix)).count());
  }

  private static Long sum(Path folder, String one, String other) {
    Path counts = folder.resolve("statistics");
    return KernelFiles.number(counts.resolve(one))
        .flatMap(a -> KernelFiles.number(counts.resolve(other)).map(b -> a + b))
        .orElse(null);
  }

  private static String driver(Path folder) {
    return KernelFiles.real(folder.resolve("device/driver"))
        .map(driver -> driver.getFileName().toString())
        .orElse(null);
  }

  /** Returns the PCI ids of vendor and model, because names would need a table. */
  private static String model(Path folder) {
    return KernelFiles.text(folder.resolve("device/vendor"))
        .flatMap(vendor ->
            KernelFiles.text(folder.resolve("device/device")).map(model -> vendor + ":" + model))
        .orElse(null);
  }

  private static Integer positive(Optional<Long> value) {
    return value.filter(number -> number > 0).map(Long::intValue).orElse(null);
  }
}
