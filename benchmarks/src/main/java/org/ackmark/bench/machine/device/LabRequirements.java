package org.ackmark.bench.machine.device;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Phrases;

/**
 * Checks the prerequisites for crash tests on real file systems: Linux, root, loop devices, FUSE,
 * kernel support and mkfs.
 */
public final class LabRequirements {
  private static final String PREFIX = "crash tests on real file systems need ";
  private static final Path LOOP_CONTROL = Path.of("/dev/loop-control");
  private static final Path FUSE = Path.of("/dev/fuse");

  // Major and minor, from the kernel's Documentation/admin-guide/devices.txt.
  private static final long LOOP_CONTROL_NUMBER = 10 << 8 | 237;
  private static final long FUSE_NUMBER = 10 << 8 | 229;

  private LabRequirements() {}

  /**
   * Returns in one sentence what is missing to test {@code types} on block devices that lose
   * writes; empty if nothing is missing.
   */
  public static Optional<String> missing(Collection<FileSystemType> types) {
    return sentence(lacking(types));
  }

  private static List<String> lacking(Collection<FileSystemType> types) {
    if (!System.getProperty("os.name").equals("Linux")) {
      return List.of("Linux");
    }
    if (!mayMount()) {
      return List.of("root (in a container: --privileged)");
    }
    List<String> lacking = new ArrayList<>();
    if (!isDevice(LOOP_CONTROL, LOOP_CONTROL_NUMBER)) {
      lacking.add(LOOP_CONTROL.toString());
    }
    if (!isDevice(FUSE, FUSE_NUMBER)) {
      lacking.add(FUSE.toString());
    }
    for (FileSystemType type : types) {
      if (mountOfNoDisk(type.text()) == -SystemCalls.ENODEV) {
        lacking.add(type.text() + " in the kernel");
      }
      if (AdminTools.find(type.program()).isEmpty()) {
        lacking.add(type.program() + " (package " + type.tools() + ")");
      }
    }
    return List.copyOf(lacking);
  }

  static Optional<String> sentence(List<String> lacking) {
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of(PREFIX + Phrases.listed("and", lacking));
  }

  private static boolean mayMount() {
    return mountOfNoDisk("none-such") != -SystemCalls.EPERM;
  }

  /**
   * Returns the error of a mount that can't succeed. The kernel checks the caller's rights first,
   * then the type, then the device.
   */
  private static int mountOfNoDisk(String type) {
    return SystemCalls.mount("/dev/null", "/", type, 0, "");
  }

  /** Opening is not enough: containers hide a device by mounting {@code /dev/null} over it. */
  static boolean isDevice(Path device, long number) {
    try (FileChannel _ = FileChannel.open(device, READ, WRITE)) {
      return Files.getAttribute(device, "unix:rdev").equals(number);
    } catch (IOException e) {
      return false; // missing or forbidden; the caller names the device
    }
  }
}
