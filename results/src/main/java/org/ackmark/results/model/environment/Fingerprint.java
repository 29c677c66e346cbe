package org.ackmark.results.model.environment;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A hash that is equal for two runs on the same machine with the same setup.
 *
 * <p>It covers only facts that stay the same until somebody changes the machine:
 *
 * <ul>
 *   <li>{@code cpu}: model, architecture, sockets, cores, threads, governor
 *   <li>{@code kernel}: name, release, virtualization
 *   <li>{@code jdk}: vendor, version
 *   <li>{@code cgroup}: cpus, memoryMaxBytes, ioMax without the device numbers
 *   <li>{@code targets} (benchmark directories): fileSystem, mountOptions that contain no path
 *   <li>each target's {@code devices}: kind, model, firmware, sizeBytes, writeCache, fua,
 *       scheduler, rotational, logicalBlockBytes, physicalBlockBytes
 *   <li>{@code networkInterfaces} (physical interfaces only): driver, model
 *   <li>{@code followers}: the name and the fingerprint of each
 * </ul>
 *
 * <p>Everything else is recorded but not hashed: names, serial numbers and paths, which say nothing
 * about speed; times, loads and free space; and values that vary from boot to boot, such as
 * bogomips, microcode, total memory or a negotiated network speed.
 *
 * <p>Each fingerprint starts with a version number that identifies the set of hashed properties.
 * Fingerprints with different version numbers are not comparable.
 */
public final class Fingerprint {
  private static final String VERSION = "1";
  private static final int HASH_BYTES = 8;

  private Fingerprint() {}

  /** Returns the fingerprint of the facts: version, dash and 16 hexadecimal digits. */
  static String of(SortedMap<String, String> facts, Map<String, Environment> followers) {
    SortedMap<String, String> all = new TreeMap<>(facts);
    followers.forEach((node, host) -> all.put("followers." + node, host.fingerprint()));
    return VERSION + "-" + hash(all.toString());
  }

  /** Returns the hashed facts of one machine by name, to show why two fingerprints differ. */
  public static SortedMap<String, String> facts(Environment e) {
    return facts(e.cpu(), e.kernel(), e.jdk(), e.cgroup(), e.targets(), e.networkInterfaces());
  }

  static SortedMap<String, String> facts(
      Cpu cpu,
      Kernel kernel,
      Jdk jdk,
      Cgroup cgroup,
      List<Target> targets,
      List<NetworkInterface> nics) {
    Map<String, Object> facts = new HashMap<>();
    addCpu(facts, cpu);
    facts.put("kernel.name", kernel.name());
    facts.put("kernel.release", kernel.release());
    facts.put("kernel.virtualization", kernel.virtualization());
    facts.put("jdk.vendor", jdk.vendor());
    facts.put("jdk.version", jdk.version());
    addCgroup(facts, cgroup);
    for (int i = 0; i < targets.size(); i++) {
      addTarget(facts, "targets[" + i + "].", targets.get(i));
    }
    facts.put("networkInterfaces", physical(nics));
    // A missing value is recorded as "unknown" rather than omitted.
    SortedMap<String, String> texts = new TreeMap<>();
    facts.forEach((name, value) -> texts.put(name, Objects.toString(value, "unknown")));
    return Collections.unmodifiableSortedMap(texts);
  }

  private static void addCpu(Map<String, Object> facts, Cpu cpu) {
    facts.put("cpu.model", cpu.model());
    facts.put("cpu.architecture", cpu.architecture());
    facts.put("cpu.sockets", cpu.sockets());
    facts.put("cpu.cores", cpu.cores());
    facts.put("cpu.threads", cpu.threads());
    facts.put("cpu.governor", cpu.governor());
  }

  private static void addCgroup(Map<String, Object> facts, Cgroup cgroup) {
    if (cgroup != null) {
      facts.put("cgroup.cpus", cgroup.cpus());
      facts.put("cgroup.memoryMaxBytes", cgroup.memoryMaxBytes());
      facts.put("cgroup.ioMax", withoutDeviceNumbers(cgroup.ioMax()));
    }
  }

  private static void addTarget(Map<String, Object> facts, String prefix, Target target) {
    facts.put(prefix + "fileSystem", target.fileSystem());
    facts.put(prefix + "mountOptions", withoutPaths(target.mountOptions()));
    for (int i = 0; i < target.devices().size(); i++) {
      addDevice(facts, prefix + "devices[" + i + "].", target.devices().get(i));
    }
  }

  private static void addDevice(Map<String, Object> facts, String prefix, Device device) {
    facts.put(prefix + "kind", device.kind());
    facts.put(prefix + "model", device.model());
    facts.put(prefix + "firmware", device.firmware());
    facts.put(prefix + "sizeBytes", device.sizeBytes());
    facts.put(prefix + "writeCache", device.writeCache());
    facts.put(prefix + "fua", device.fua());
    facts.put(prefix + "scheduler", device.scheduler());
    facts.put(prefix + "rotational", device.rotational());
    facts.put(prefix + "logicalBlockBytes", device.logicalBlockBytes());
    facts.put(prefix + "physicalBlockBytes", device.physicalBlockBytes());
  }

  /**
   * Drops mount options with a path, as overlay has: they describe the user, not the file system.
   */
  private static List<String> withoutPaths(List<String> options) {
    return options.stream().filter(option -> option.indexOf('/') < 0).sorted().toList();
  }

  /** The kernel begins each limit with major:minor, which may change from boot to boot. */
  private static List<String> withoutDeviceNumbers(List<String> limits) {
    return limits.stream().map(limit -> limit.replaceFirst("^\\d+:\\d+ ", "")).sorted().toList();
  }

  private static List<String> physical(List<NetworkInterface> interfaces) {
    return interfaces.stream()
        .filter(NetworkInterface::physical)
        .map(nic -> nic.driver() + " " + nic.model())
        .sorted()
        .toList();
  }

  /** Returns the first 16 hexadecimal digits of a text's SHA-256. */
  public static String hash(String text) {
    byte[] digest = sha256().digest(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }

  /**
   * Returns four hexadecimal digits of a text that may hold a password. They tell a few texts
   * apart, but one of 65,536 wrong guesses fits them too.
   */
  public static String shortHash(String text) {
    return hash(text).substring(0, 4);
  }

  /** Returns a new digest. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }
}
