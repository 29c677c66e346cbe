package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;

/**
 * Mounts that outlive their process, and with them its devices.
 *
 * <p>Each device's backing file, and each folder of images, bears its {@link MountOwner}'s name.
 * What bears none, or that of a process that may live, is left alone.
 */
final class LeftoverMounts {
  private static final int MNT_FORCE = 1;
  private static final int MNT_DETACH = 2;

  private LeftoverMounts() {}

  interface Choice {
    boolean test(MountOwner owner) throws IOException;
  }

  /**
   * Unmounts what {@code choice}'s owners mounted or had mounted, which frees their devices.
   *
   * <p>Folders of images go first, by force: each access to their devices fails from then on,
   * instead of waiting for an answer from a process that ends. One that was killed while it waited
   * for itself can end only then.
   */
  static void remove(Choice choice) throws IOException {
    List<Mount> mounts = Mount.all(KernelFiles.live());
    Set<String> devices = devices(choice);
    for (Mount mount : mounts) {
      if (mount.type().equals("fuse") && meant(mount.source(), choice)) {
        unmount(mount, MNT_FORCE | MNT_DETACH);
      }
    }
    for (Mount mount : mounts.reversed()) { // those over others first
      if (devices.contains(mount.source())) {
        unmount(mount, MNT_DETACH);
      }
    }
  }

  private static Set<String> devices(Choice choice) throws IOException {
    Set<String> devices = new HashSet<>();
    for (String name : KernelFiles.names(Path.of("/sys/block"))) {
      if (name.startsWith("loop") && meant(LoopDevice.backing(Path.of(name)), choice)) {
        devices.add("/dev/" + name);
      }
    }
    return devices;
  }

  private static void unmount(Mount mount, int flags) throws IOException {
    SystemCalls.unmount(mount.point().toString(), flags);
    removeFolder(mount.point());
  }

  /** Removes a folder that was there to be mounted on. */
  static void removeFolder(Path folder) throws IOException {
    try {
      Files.deleteIfExists(folder);
    } catch (DirectoryNotEmptyException e) {
      // It had files before, which are seen again.
    }
  }

  private static boolean meant(String text, Choice choice) throws IOException {
    MountOwner owner = MountOwner.in(text).orElse(null);
    return owner != null && choice.test(owner);
  }
}
