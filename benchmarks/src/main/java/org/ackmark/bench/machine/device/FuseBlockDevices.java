package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Serves {@link BlockImage}s of this process to the kernel as block devices.
 *
 * <pre>
 *   file system → /dev/loopN → image file → /dev/fuse → this process → BlockImage
 * </pre>
 *
 * <p>One per process, safe from any thread. Files on its devices are for other processes: a page
 * fault of this one on them would wait for itself, as a safepoint stops the threads that answer.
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

  /** A block device that this serves. For one thread at a time. */
  public final class Device implements AutoCloseable {
    private final LoopDevice loop;
    private final String file;

    private Device(LoopDevice loop, String file) {
      this.loop = loop;
      this.file = file;
    }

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
   * Mounts an empty folder of images under {@code workFolder}, after removing what killed processes
   * left: there or elsewhere.
   *
   * @throws IOException if a means is missing: {@link LabRequirements#missing} says which
   */
  public static FuseBlockDevices open(Path workFolder) throws IOException {
    removeLeftovers();
    return new FuseBlockDevices(workFolder);
  }

  /** Unmounts what killed processes left mounted, which would keep its folders from deletion. */
  public static void removeLeftovers() throws IOException {
    LeftoverMounts.remove(MountOwner::dead);
  }

  /** A new block device that holds {@code image}; {@code name} is for messages, and unique. */
  public Device attach(String name, BlockImage image) throws IOException {
    String file = owner + "." + name;
    images.add(file, image);
    int fd = SystemCalls.open(folder.resolve(file).toString(), SystemCalls.O_RDWR);
    try {
      SystemCalls.checked(fd, "open the image " + name);
      return new Device(LoopDevice.over(fd, LoopDevice.DIRECT_IO), file);
    } catch (IOException e) {
      images.remove(file);
      throw e;
    } finally {
      SystemCalls.close(fd);
    }
  }

  /**
   * Ends the service. Devices are closed first: a file system on one that isn't gets EIO.
   *
   * @throws IllegalStateException if an image threw something else than an {@link IOException}: the
   *     file system was told EIO
   */
  @Override
  public void close() throws IOException {
    server.close();
  }
}
