package org.ackmark.bench.trace;

import static org.ackmark.bench.trace.FileCall.UNKNOWN;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Trace handlers for the system calls that modify or sync file data, or move the file offset. File
 * descriptors are resolved on entry, because another thread may close them before the call returns.
 */
final class DataRules {
  static final int FICLONE = 0x40049409;
  static final int FICLONERANGE = 0x4020940d;

  /** Stands for the offset of a call that uses and moves the file's position. */
  private static final long POSITION = -2;

  private static final int RWF_DSYNC = 0x2;
  private static final int RWF_SYNC = 0x4;
  private static final int RWF_APPEND = 0x10;
  private static final int RWF_NOAPPEND = 0x20;
  private static final int FALLOC_FL_KEEP_SIZE = 0x1;
  private static final int FALLOC_FL_COLLAPSE_RANGE = 0x8;
  private static final int FALLOC_FL_INSERT_RANGE = 0x20;
  private static final int SEEK_END = 2;
  private static final int SYNC_FILE_RANGE_WAIT = 0x1 | 0x4; // before or after

  private DataRules() {}

  static void addTo(Map<String, Consumer<Call>> rules) {
    for (String name : List.of("write", "writev")) {
      rules.put(name, c -> c.onReturn(write(c, c.file(0), POSITION, 0)));
    }
    for (String name : List.of("pwrite64", "pwritev")) {
      rules.put(name, c -> c.onReturn(write(c, c.file(0), c.argument(3), 0)));
    }
    rules.put("pwritev2", c -> c.onReturn(write(c, c.file(0), offset(c), c.intArgument(5))));
    for (String name : List.of("read", "readv")) {
      rules.put(name, c -> c.onReturn(read(c.file(0), POSITION)));
    }
    rules.put("preadv2", c -> c.onReturn(read(c.file(0), offset(c))));
    rules.put("sendfile64", c -> copy(c, c.file(1), offsetAt(c, 2), c.file(0), POSITION));
    for (String name : List.of("copy_file_range", "splice")) {
      rules.put(name, c -> copy(c, c.file(0), offsetAt(c, 1), c.file(2), offsetAt(c, 3)));
    }
    rules.put("lseek", onFile(DataRules::seek));
    rules.put("truncate", c -> c.onSuccess(_ -> truncatePath(c)));
    rules.put("ftruncate", onFile(DataRules::truncateFile));
    rules.put("fallocate", onFile(DataRules::allocate));
    for (String name : List.of("fsync", "fdatasync")) {
      rules.put(name, DataRules::sync);
    }
    rules.put("syncfs", DataRules::syncFileSystem);
    rules.put("sync", DataRules::syncAll);
    rules.put("sync_file_range", onFile(DataRules::writeBack));
    for (String name : List.of("io_uring_setup", "io_setup")) {
      rules.put(name, c -> c.onSuccess(_ -> c.report(Kind.ASYNC_SETUP, UNKNOWN)));
    }
  }

  private interface FileRule {
    void returned(Call call, OpenFile file, long result);
  }

  /** Returns the rule for a call whose first argument is a descriptor. */
  private static Consumer<Call> onFile(FileRule rule) {
    return call -> {
      OpenFile file = call.file(0);
      if (file != null) {
        call.onReturn(result -> rule.returned(call, file, result));
      }
    };
  }

  private static void sync(Call call) {
    Name name = synced(call);
    if (name != null) {
      call.announceUse();
      call.announceSync(name);
      call.onReturn(_ -> call.report(Kind.SYNC, name));
    }
  }

  private static void syncFileSystem(Call call) {
    Name name = synced(call);
    if (name != null) {
      call.announceSync(null);
      call.onReturn(_ -> call.report(Kind.SYNC_ALL, name));
    }
  }

  private static void syncAll(Call call) {
    call.announceSync(null);
    call.onReturn(_ -> call.report(Kind.SYNC_ALL, UNKNOWN));
  }

  /** A descriptor that is not known is a file all the same, such as one from a socket. */
  private static Name synced(Call call) {
    OpenFile file = call.file(0);
    return file == null ? call.names.unnamed() : file.name;
  }

  /** Returns the offset of preadv2 or pwritev2. */
  private static long offset(Call call) {
    return call.argument(3) == -1 ? POSITION : call.argument(3);
  }

  /** Returns the offset that an argument points to. Events don't show it. */
  private static long offsetAt(Call call, int pointer) {
    return call.argument(pointer) == 0 ? POSITION : UNKNOWN;
  }

  private static void copy(Call call, OpenFile from, long fromOffset, OpenFile to, long toOffset) {
    // A copy that fails or reaches the end of its source is usual, and writes nothing.
    LongConsumer both = read(from, fromOffset).andThen(write(call, to, toOffset, 0));
    call.onReturn(result -> {
      if (result > 0) {
        both.accept(result);
      }
    });
  }

  private static LongConsumer read(OpenFile file, long offset) {
    return result -> {
      if (file != null && offset == POSITION && result > 0) {
        file.moveBehind(file.position, result);
      }
    };
  }

  private static LongConsumer write(Call call, OpenFile file, long offset, int rwf) {
    if (file == null) {
      return _ -> {};
    }
    if (file.name.equals(call.names.output())) {
      return result -> call.report(Kind.OUTPUT, Math.max(0, result));
    }
    call.announceUse();
    return result -> {
      long written = Math.max(0, result);
      boolean appends = // on Linux, O_APPEND overrides the offset of pwrite too
          ((file.flags & DescriptorRules.O_APPEND) != 0 && (rwf & RWF_NOAPPEND) == 0)
              || (rwf & RWF_APPEND) != 0;
      long start =
          appends ? file.name.inode.sizeBytes : offset == POSITION ? file.position : offset;
      if (written > 0) {
        file.name.inode.write(start, written);
        file.name.inode.lastDescriptor = call.task.descriptors.lasting(call.intArgument(0));
        if (offset == POSITION) {
          file.moveBehind(start, written);
        }
      }
      boolean synced = (file.flags & DescriptorRules.O_DSYNC) != 0;
      call.flag(Flag.SYNCED, synced || (rwf & (RWF_DSYNC | RWF_SYNC)) != 0);
      boolean direct = (file.flags & call.architecture.direct()) != 0;
      boolean fully = (file.flags & DescriptorRules.O_SYNC_ALONE) != 0 || (rwf & RWF_SYNC) != 0;
      call.flag(Flag.DIRECT, direct);
      call.flag(Flag.FLUSHES_CACHE, direct && fully);
      call.flag(Flag.HIDDEN_FLAGS, file.flagsHidden);
      call.report(Kind.WRITE, file.name, start, written);
    };
  }

  /** Follows an ioctl that lets a file share the blocks of another, as {@code cp} does. */
  static void cloneFile(Call call) {
    OpenFile to = call.file(0);
    OpenFile from = call.intArgument(1) == FICLONE ? call.file(2) : null;
    if (to != null) {
      call.onSuccess(_ -> {
        long length = from == null ? UNKNOWN : from.name.inode.sizeBytes;
        long start = length == UNKNOWN ? UNKNOWN : 0;
        to.name.inode.write(start, length);
        call.report(Kind.WRITE, to.name, start, length);
      });
    }
  }

  private static void seek(Call call, OpenFile file, long result) {
    if (result >= 0) {
      file.position = result;
      if (call.intArgument(2) == SEEK_END && file.name.inode.sizeBytes == UNKNOWN) {
        file.name.inode.sizeBytes = result - call.argument(1);
      }
    }
  }

  private static void truncatePath(Call call) {
    Name name = call.name(Call.NO_FOLDER, 0, true);
    if (name != null) {
      truncate(call, call.names.keep(name), call.argument(1));
    }
  }

  private static void truncateFile(Call call, OpenFile file, long result) {
    if (result < 0) {
      call.report(Kind.TRUNCATE, file.name, UNKNOWN, call.argument(1));
    } else {
      truncate(call, file.name, call.argument(1));
    }
  }

  static void truncate(Call call, Name name, long sizeBytes) {
    name.inode.resize(sizeBytes);
    call.report(Kind.TRUNCATE, name, UNKNOWN, sizeBytes);
  }

  private static void allocate(Call call, OpenFile file, long result) {
    int mode = call.intArgument(1);
    if (result >= 0 && (mode & FALLOC_FL_KEEP_SIZE) == 0) {
      boolean shifts = (mode & (FALLOC_FL_COLLAPSE_RANGE | FALLOC_FL_INSERT_RANGE)) != 0;
      file.name.inode.extend(shifts ? UNKNOWN : call.argument(2), call.argument(3));
    }
    call.report(Kind.ALLOCATE, file.name, call.argument(2), call.argument(3));
  }

  private static void writeBack(Call call, OpenFile file, long unusedResult) {
    long length = call.argument(2) == 0 ? UNKNOWN : call.argument(2); // 0 means to the end
    call.flag(Flag.AWAITED, (call.intArgument(3) & SYNC_FILE_RANGE_WAIT) != 0);
    call.report(Kind.WRITE_BACK, file.name, call.argument(1), length);
  }
}
