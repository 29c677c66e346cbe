package org.ackmark.bench.machine.device;

import static org.ackmark.bench.machine.device.FuseFormat.DATA_BYTES;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A FUSE server for one mounted directory of disk images. Each server thread reads and handles one
 * request at a time from {@code /dev/fuse} (fuse(4)).
 *
 * <p>When this process dies, the kernel closes the FUSE connection, and all further access to the
 * images fails.
 */
final class FuseServer implements AutoCloseable {
  /** Several threads, so that a slow request does not delay those of other devices. */
  private static final int THREADS = 4;

  private static final int PAGE_BYTES = 4096;

  /** {@code MNT_FORCE | MNT_DETACH}: remaining users of a device get an error. */
  private static final int BY_FORCE = 3;

  /** Transient errors of a read, which leave the connection usable: fuse(4). */
  private static final Set<Integer> TRANSIENT =
      Set.of(SystemCalls.EINTR, SystemCalls.EAGAIN, SystemCalls.ENOENT);

  private static final int STOP_TIMEOUT_MS = 2000;

  private final Path folder;
  private final int fd;
  private final FuseRequestHandler answers;
  private final List<Thread> threads = new ArrayList<>();

  private FuseServer(Path folder, int fd, FuseRequestHandler answers) {
    this.folder = folder;
    this.fd = fd;
    this.answers = answers;
  }

  /**
   * Mounts {@code images} at a new directory. The mount table shows {@code source} as its source.
   */
  static FuseServer mount(String source, Path folder, Images images) throws IOException {
    int fd = SystemCalls.openOrThrow("/dev/fuse", SystemCalls.O_RDWR);
    Files.createDirectories(folder);
    String options =
        "fd=" + fd + ",rootmode=40000,user_id=0,group_id=0,max_read=" + FuseFormat.DATA_BYTES;
    try {
      UnmountAtExit.orMount(() ->
          SystemCalls.checked(
              SystemCalls.mount(source, folder.toString(), "fuse", 0, options),
              "mount the FUSE disk images at " + folder));
    } catch (IOException e) {
      SystemCalls.close(fd);
      LeftoverMounts.removeFolder(folder);
      throw e;
    }
    FuseServer server = new FuseServer(folder, fd, new FuseRequestHandler(images));
    server.start();
    return server;
  }

  private void start() {
    for (int i = 0; i < THREADS; i++) {
      threads.add(Thread.ofPlatform().daemon().name("block-device-" + i).start(this::serve));
    }
  }

  private void serve() {
    SystemCalls.markAsFlusher();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment in = arena.allocate(DATA_BYTES + PAGE_BYTES, PAGE_BYTES);
      MemorySegment out = arena.allocate(DATA_BYTES + PAGE_BYTES, PAGE_BYTES);
      ByteBuffer request = in.asByteBuffer().order(ByteOrder.nativeOrder());
      ByteBuffer answer = out.asByteBuffer().order(ByteOrder.nativeOrder());
      while (true) {
        long length = SystemCalls.read(fd, in, in.byteSize());
        if (length < 0 && !TRANSIENT.contains((int) -length)) {
          return; // unmounted: ENODEV or ECONNABORTED
        }
        if (length >= 0 && answers.answer(request, answer)) {
          SystemCalls.write(fd, out, answer.getInt(0)); // fails if the request was aborted
        }
      }
    }
  }

  /** Unmounts the directory. Throws if an image failed with anything but an I/O error. */
  @Override
  public void close() throws IOException {
    int result = SystemCalls.unmount(folder.toString(), BY_FORCE);
    LeftoverMounts.removeFolder(folder);
    threads.forEach(FuseServer::join);
    SystemCalls.close(fd);
    SystemCalls.checked(result, "unmount " + folder);
    answers.unexpected().ifPresent(FuseServer::fail);
  }

  private static void fail(Throwable cause) {
    throw new IllegalStateException(
        "unexpected error in an emulated block device: " + cause, cause);
  }

  private static void join(Thread thread) {
    try {
      thread.join(STOP_TIMEOUT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
