package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.crash.lab.NoFileSystemException;
import org.ackmark.bench.machine.device.FileSystemLike;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.MemoryDevice;
import org.ackmark.bench.machine.device.MountedFileSystem;
import org.ackmark.bench.machine.device.PagedImage;
import org.ackmark.bench.process.Tasks.Action;
import org.ackmark.bench.process.ToolException;

/**
 * The file system on which a crash test runs: its type, mount options and initial disk image.
 *
 * @param mountOptions the mount options, in the syntax of {@code mount -o}
 * @param empty the disk image of the formatted file system, which contains only an empty directory
 */
record TestedFileSystem(FileSystemType type, String mountOptions, PagedImage empty) {
  /** The log's directory on each file system. */
  static final String DIRECTORY = "log";

  /**
   * The file that {@link #nearlyFull} creates. A recovery deletes it, like a user who finds the
   * disk full.
   */
  static final String FILLER = "filler";

  /** Creates a file system. Mounts it at {@code folder} for a moment. */
  static TestedFileSystem make(FileSystemLike spec, Path folder) throws IOException {
    FileSystemType type = spec.type();
    try (MemoryDevice device = MemoryDevice.open("empty", spec.sizeBytes())) {
      type.make(device.path(), spec.makeOptions());
      try (MountedFileSystem volume =
          MountedFileSystem.mount(device.path(), folder, type, spec.mountOptions())) {
        Files.createDirectory(volume.folder().resolve(DIRECTORY));
      } catch (IOException e) { // a new mkfs may choose features that the kernel lacks
        throw Thread.currentThread().isInterrupted()
            ? e
            : new NoFileSystemException(type.text(), e.getMessage(), e);
      }
      return new TestedFileSystem(type, spec.mountOptions(), device.contents());
    } catch (ToolException e) { // its usage text may follow
      throw new NoFileSystemException(type.text(), e.firstLine().orElse(e.getMessage()), e);
    }
  }

  MountedFileSystem mount(Path device, Path folder) throws IOException {
    return MountedFileSystem.mount(device, folder, type, mountOptions);
  }

  /** Returns a copy with changed files, all of them synced. Mounts it at {@code folder}. */
  TestedFileSystem changed(Path folder, Action<Path> change)
      throws IOException, InterruptedException {
    try (MemoryDevice device = MemoryDevice.open("changed", empty.sizeBytes())) {
      device.load(empty);
      try (MountedFileSystem volume = mount(device.path(), folder)) {
        change.on(volume.folder());
      }
      return holding(device.contents());
    }
  }

  /** Returns a copy with a file that leaves only this much space. Mounts it at {@code folder}. */
  TestedFileSystem nearlyFull(long freeBytes, Path folder)
      throws IOException, InterruptedException {
    return changed(folder, volume -> new Filler(volume).leave(freeBytes));
  }

  TestedFileSystem mounted(String options) {
    return new TestedFileSystem(type, options, empty);
  }

  TestedFileSystem holding(PagedImage image) {
    return new TestedFileSystem(type, mountOptions, image);
  }
}
