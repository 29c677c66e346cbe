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
import org.apache.commons.io.function.IOPredicate;

/**
 * Cleans up the mounts and loop devices left behind by terminated Ackmark processes.
 *
 * <p>The name of each backing file and FUSE image directory identifies the process that created it
 * (see {@link MountOwner}). A mount is left alone if no process is named, or if the named process
 * may still be running.
 */
public final class LeftoverMounts {
  private static final int MNT_FORCE = 1;
  private static final int MNT_DETACH = 2;

  private LeftoverMounts() {}

  /**
   * Removes the mounts of killed processes, which would prevent the deletion of their directories.
   */
  public static void removeOfDead() throws IOException {
    remove(MountOwner::dead);
  }

  /**
   * Removes the mounts of the owners that {@code choice} accepts, which frees their devices.
   *
   * <p>Directories of images are unmounted first, by force. Each access to their devices then
   * fails, instead of waiting for a process that is ending. A process that was killed while it
   * waited for its own answer can exit only then.
   */
  static void remove(IOPredicate<MountOwner> choice) throws IOException {
    List<Mount> mounts = Mount.all(KernelFiles.live());
    Set<String> devices = devices(choice);
    for (Mount mount : mounts) {
      if (mount.type().equals("fuse") && isChosen(mount.source(), choice)) {
        unmount(mount, MNT_FORCE | MNT_DETACH);
      }
    }
    for (Mount mount : mounts.reversed()) { // later mounts may cover earlier ones
      if (devices.contains(mount.source())) {
        unmount(mount, MNT_DETACH);
      }
    }
  }

  private static Set<String> devices(IOPredicate<MountOwner> choice) throws IOException {
    Set<String> devices = new HashSet<>();
    for (String name : KernelFiles.names(Path.of("/sys/block"))) {
      if (name.startsWith("loop") && isChosen(LoopDevice.backing(Path.of(name)), choice)) {
        devices.add("/dev/" + name);
      }
    }
    return devices;
  }

  private static void unmount(Mount mount, int flags) throws IOException {
    SystemCalls.unmount(mount.point().toString(), flags);
    removeFolder(mount.point());
  }

  /** Removes a mount point, unless it contains files. */
  static void removeFolder(Path folder) throws IOException {
    try {
      Files.deleteIfExists(folder);
    } catch (DirectoryNotEmptyException e) {
      // The mount had hidden these files, which are not ours.
    }
  }

  private static boolean isChosen(String text, IOPredicate<MountOwner> choice) throws IOException {
    MountOwner owner = MountOwner.in(text).orElse(null);
    return owner != null && choice.test(owner);
  }
}
