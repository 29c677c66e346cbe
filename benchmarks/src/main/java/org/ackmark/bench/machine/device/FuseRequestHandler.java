package org.ackmark.bench.machine.device;

import static org.ackmark.bench.machine.device.FuseFormat.ANSWER_BODY;
import static org.ackmark.bench.machine.device.FuseFormat.REQUEST_BODY;
import static org.ackmark.bench.machine.device.FuseFormat.ROOT;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Handles the kernel's FUSE requests for the disk images behind emulated block devices.
 * Thread-safe.
 */
final class FuseRequestHandler {
  /**
   * How long the kernel may cache attributes. Only this process changes the directory, and an image
   * keeps its size.
   */
  private static final long VALID_SECONDS = 3600;

  private static final int ATTRIBUTES_BYTES = 88;

  private final Images images;
  private final AtomicReference<Throwable> unexpected = new AtomicReference<>();

  FuseRequestHandler(Images images) {
    this.images = images;
  }

  /** Writes the answer to {@code request}. Returns false if the request needs none. */
  boolean answer(ByteBuffer request, ByteBuffer answer) {
    int opcode = request.getInt(FuseFormat.OPCODE);
    if (opcode == FuseFormat.FORGET
        || opcode == FuseFormat.BATCH_FORGET
        || opcode == FuseFormat.INTERRUPT) {
      return false;
    }
    int result = result(opcode, request, answer);
    answer.putInt(0, ANSWER_BODY + Math.max(0, result));
    answer.putInt(FuseFormat.ERROR, Math.min(0, result));
    answer.putLong(FuseFormat.UNIQUE, request.getLong(FuseFormat.UNIQUE));
    return true;
  }

  /** Returns the length of the answer's body, or a negated error number. */
  private int result(int opcode, ByteBuffer request, ByteBuffer answer) {
    try {
      return switch (opcode) {
        case FuseFormat.READ -> read(request, answer);
        case FuseFormat.WRITE -> write(request, answer);
        case FuseFormat.FSYNC -> flush(request);
        case FuseFormat.FALLOCATE -> allocate(request);
        case FuseFormat.INIT -> init(request, answer);
        case FuseFormat.LOOKUP -> lookup(request, answer);
        case FuseFormat.GETATTR, FuseFormat.SETATTR -> attributes(request, answer);
        case FuseFormat.OPEN -> open(answer, FuseFormat.DIRECT);
        case FuseFormat.OPENDIR -> open(answer, 0);
        case FuseFormat.STATFS -> statistics(answer);
        case FuseFormat.READDIR,
            FuseFormat.RELEASE,
            FuseFormat.RELEASEDIR,
            FuseFormat.FLUSH,
            FuseFormat.DESTROY ->
            0;
        default -> -SystemCalls.ENOSYS;
      };
    } catch (NoSpaceException e) {
      return -SystemCalls.ENOSPC;
    } catch (InterruptedIOException e) {
      return -SystemCalls.EINTR;
    } catch (IOException e) {
      return -SystemCalls.EIO;
    } catch (RuntimeException | Error e) { // the kernel waits for an answer, whatever happened
      unexpected.compareAndSet(null, e);
      return -SystemCalls.EIO;
    }
  }

  /** Returns the first failure of an image that was not an I/O error. */
  Optional<Throwable> unexpected() {
    return Optional.ofNullable(unexpected.get());
  }

  private int read(ByteBuffer request, ByteBuffer answer) throws IOException {
    int length = request.getInt(FuseFormat.IO_SIZE);
    image(request).read(request.getLong(FuseFormat.IO_OFFSET), answer.slice(ANSWER_BODY, length));
    return length;
  }

  private int write(ByteBuffer request, ByteBuffer answer) throws IOException {
    int length = request.getInt(FuseFormat.IO_SIZE);
    ByteBuffer data = request.slice(FuseFormat.WRITE_DATA, length).asReadOnlyBuffer();
    image(request).write(request.getLong(FuseFormat.IO_OFFSET), data);
    answer.putLong(ANSWER_BODY, length);
    return 8;
  }

  private int flush(ByteBuffer request) throws IOException {
    image(request).flush();
    return 0;
  }

  private int allocate(ByteBuffer request) throws IOException {
    if ((request.getInt(FuseFormat.ALLOCATE_MODE) & FuseFormat.ALLOCATE_ZEROS) == 0) {
      return -SystemCalls.EOPNOTSUPP;
    }
    image(request)
        .zero(request.getLong(FuseFormat.IO_OFFSET), request.getLong(FuseFormat.ALLOCATE_LENGTH));
    return 0;
  }

  private BlockImage image(ByteBuffer request) throws IOException {
    return images.at(request.getLong(FuseFormat.NODE));
  }

  /** Writes a {@code struct fuse_init_out}. */
  private static int init(ByteBuffer request, ByteBuffer answer) {
    int readAhead = request.getInt(REQUEST_BODY + 8);
    int offered = request.getInt(REQUEST_BODY + 12);
    clear(answer, 64);
    answer.putInt(ANSWER_BODY, FuseFormat.MAJOR);
    answer.putInt(ANSWER_BODY + 4, FuseFormat.MINOR);
    answer.putInt(ANSWER_BODY + 8, readAhead);
    answer.putInt(ANSWER_BODY + 12, offered & FuseFormat.WANTED);
    answer.putShort(ANSWER_BODY + 16, (short) 64); // requests in the background
    answer.putShort(ANSWER_BODY + 18, (short) 48);
    answer.putInt(ANSWER_BODY + 20, FuseFormat.DATA_BYTES);
    answer.putInt(ANSWER_BODY + 24, 1); // nanoseconds of time stamps
    answer.putShort(ANSWER_BODY + 28, (short) FuseFormat.dataPages(SystemCalls.pageBytes()));
    return 64;
  }

  /** Writes a {@code struct fuse_entry_out}. */
  private int lookup(ByteBuffer request, ByteBuffer answer) throws IOException {
    long node = images.named(name(request));
    if (node == 0) {
      return -SystemCalls.ENOENT;
    }
    clear(answer, 40);
    answer.putLong(ANSWER_BODY, node);
    answer.putLong(ANSWER_BODY + 24, VALID_SECONDS); // of the attributes; the name may vanish
    attributes(node, answer, ANSWER_BODY + 40);
    return 40 + ATTRIBUTES_BYTES;
  }

  private static String name(ByteBuffer request) {
    int end = REQUEST_BODY;
    while (request.get(end) != 0) {
      end++;
    }
    byte[] bytes = new byte[end - REQUEST_BODY];
    request.get(REQUEST_BODY, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Writes a {@code struct fuse_attr_out}. */
  private int attributes(ByteBuffer request, ByteBuffer answer) throws IOException {
    clear(answer, 16);
    answer.putLong(ANSWER_BODY, VALID_SECONDS);
    attributes(request.getLong(FuseFormat.NODE), answer, ANSWER_BODY + 16);
    return 16 + ATTRIBUTES_BYTES;
  }

  /** Writes a {@code struct fuse_attr}. */
  private void attributes(long node, ByteBuffer answer, int at) throws IOException {
    long size = node == ROOT ? 0 : images.at(node).sizeBytes();
    answer.put(at, new byte[ATTRIBUTES_BYTES]);
    answer.putLong(at, node);
    answer.putLong(at + 8, size);
    answer.putLong(at + 16, size / 512);
    answer.putInt(at + 60, node == ROOT ? 0040700 : 0100600); // type and permissions
    answer.putInt(at + 64, 1); // links
    answer.putInt(at + 80, 4096); // the block of st_blksize
  }

  private static int open(ByteBuffer answer, int flags) {
    clear(answer, 16);
    answer.putInt(ANSWER_BODY + 8, flags);
    return 16;
  }

  /**
   * Writes a {@code struct fuse_statfs_out}. Its block size is also the granularity of discards.
   */
  private static int statistics(ByteBuffer answer) {
    clear(answer, 80);
    answer.putInt(ANSWER_BODY + 40, 4096);
    answer.putInt(ANSWER_BODY + 44, 255);
    answer.putInt(ANSWER_BODY + 48, 4096);
    return 80;
  }

  private static void clear(ByteBuffer answer, int length) {
    answer.put(ANSWER_BODY, new byte[length]);
  }
}
