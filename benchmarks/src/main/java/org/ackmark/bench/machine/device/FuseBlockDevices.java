package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Exposes in-process disk images ({@link BlockImage}) to the kernel as block devices, using FUSE
 * and loop devices.
 *
 * <pre>
 *   file system → /dev/loopN → image file → /dev/fuse → this process → BlockImage
 * </pre>
 *
 * <p>Open one instance per process. Thread-safe.
 *
 * <p>This JVM must not access files on these devices, because it could deadlock. A thread that
 * takes a page fault on such a file waits for the FUSE server threads. Those threads run in the
 * same JVM, and may be stopped at a safepoint until the faulting thread continues. Other processes
 * can access the files safely.
 */
public final class FuseBlockDevices implements AutoCloseable {
  private final String owner = MountOwner.self().text();
  private final Images images = new Images();
  private final Path folder;
  private final FuseServer server;

  private FuseBlockDevices(Path workFolder) throws IOException {
    folder = workFolder.toAbsolutePath().resolve(owner);
    server = FuseServer.mount(owner, folder, images);
  }

  /** A block device that is backed by an image. Not thread-safe. */
  public record Device(LoopDevice loop, Images images, String file) implements AutoCloseable {

    public Path path() {
      return loop.path();
    }

    /** Detaches the device. Unmount its file system first. */
    @Override
    public void close() throws IOException {
      try {
        loop.close();
      } finally {
        images.remove(file);
      }
    }
  }

  /**
   * Mounts an empty directory of images under {@code workFolder}. First removes the mounts that
   * killed processes have left anywhere.
   *
   * @throws IOException if a requirement is missing: {@link LabRequirements#missing} says which
   */
  public static FuseBlockDevices open(Path workFolder) throws IOException {
    LeftoverMounts.removeOfDead();
    return new FuseBlockDevices(workFolder);
  }

  /**
   * Returns a new block device that is backed by {@code image}. The name appears in messages, and
   * must be unique.
   */
  public Device attach(String name, BlockImage image) throws IOException {
    String file = owner + "." + name;
    images.add(file, image);
    int fd = SystemCalls.open(folder.resolve(file).toString(), SystemCalls.O_RDWR);
    try {
      SystemCalls.checked(fd, "open the image " + name);
      return new Device(LoopDevice.over(fd, LoopDevice.DIRECT_IO), images, file);
    } catch (IOException e) {
      images.remove(file);
      throw e;
    } finally {
      SystemCalls.close(fd);
    }
  }

  /**
   * Stops serving. Close the devices first: a file system on an open one gets EIO.
   *
   * @throws IllegalStateException if an image threw anything but an {@link IOException}; the file
   *     system got EIO for it
   */
  @Override
  public void close() throws IOException {
    server.close();
  }
}
