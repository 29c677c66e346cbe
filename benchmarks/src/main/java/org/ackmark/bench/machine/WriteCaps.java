package org.ackmark.bench.machine;

import java.util.List;
import java.util.stream.Stream;

/**
 * The cgroup limits on this process's write IOPS and write bandwidth for a device. Immutable.
 *
 * @param writesPerSecond null if there is no cap
 * @param bytesPerSecond null if there is no cap
 */
public record WriteCaps(Long writesPerSecond, Long bytesPerSecond) {
  /** Returns the tightest caps on the devices below a directory. */
  public static WriteCaps of(MeasuredDirectory directory, KernelFiles files) {
    List<String> numbers =
        directory
            .chain()
            .flatMap(device -> files.sys("class/block/" + device.name() + "/dev").stream())
            .toList();
    return parse(CgroupDirectories.read(files).ioLimits().toList(), numbers);
  }

  /** Reads lines such as {@code 8:0 wbps=1048576 wiops=100}, of the devices with these numbers. */
  static WriteCaps parse(List<String> lines, List<String> deviceNumbers) {
    List<String> caps =
        lines.stream()
            .filter(line -> deviceNumbers.stream().anyMatch(each -> line.startsWith(each + " ")))
            .flatMap(line -> Stream.of(line.split(" ", -1)))
            .toList();
    return new WriteCaps(tightest(caps, "wiops="), tightest(caps, "wbps="));
  }

  private static Long tightest(List<String> caps, String key) {
    return caps.stream()
        .filter(cap -> cap.startsWith(key))
        .flatMap(cap -> KernelFiles.parse(cap.substring(key.length())).stream())
        .min(Long::compare)
        .orElse(null);
  }
}
