package org.ackmark.bench.trace;

import static org.ackmark.bench.trace.Call.NO_FOLDER;

import java.util.Map;
import java.util.function.Consumer;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Trace handlers for the system calls that open, duplicate or close file descriptors, or change the
 * working directory.
 */
final class DescriptorRules {
  static final int O_APPEND = 0x400;
  static final int O_DSYNC = 0x1000; // is part of O_SYNC
  static final int O_SYNC_ALONE = 0x100000; // its other part

  private static final int O_CREAT = 0x40;
  private static final int O_EXCL = 0x80;
  private static final int O_TRUNC = 0x200;
  static final int O_CLOEXEC = 0x80000;
  private static final int O_PATH = 0x200000;
  private static final int O_TMPFILE = 0x400000;

  static final int F_DUPFD = 0;
  private static final int F_SETFD = 2;
  private static final int F_SETFL = 4;
  static final int F_DUPFD_CLOEXEC = 1030;
  private static final int FD_CLOEXEC = 1;
  private static final int MFD_CLOEXEC = 1;
  private static final int FIONCLEX = 0x5450;
  private static final int FIOCLEX = 0x5451;
  private static final int CLOSE_RANGE_UNSHARE = 2;
  private static final int CLOSE_RANGE_CLOEXEC = 4;
  private static final int STANDARD_OUTPUT = 1;
  private static final int PAUSED_FLAGS = 4; // the argument that PausedPaths adds to openat2

  private DescriptorRules() {}

  static void addTo(Map<String, Consumer<Call>> rules) {
    rules.put("open", c -> c.onSuccess(fd -> open(c, NO_FOLDER, c.intArgument(1), fd)));
    rules.put("creat", c -> c.onSuccess(fd -> open(c, NO_FOLDER, O_CREAT | O_TRUNC, fd)));
    rules.put("openat", c -> c.onSuccess(fd -> open(c, 0, c.intArgument(2), fd)));
    rules.put("memfd_create", c -> c.onSuccess(fd -> openInMemory(c, fd)));
    rules.put("openat2", c -> c.onSuccess(fd -> openat2(c, fd)));
    // Another thread may get the number before close returns.
    rules.put("close", c -> c.task.descriptors.put(c.intArgument(0), null, false));
    rules.put("close_range", c -> c.onSuccess(_ -> closeRange(c)));
    rules.put("dup", c -> duplicate(c, false));
    rules.put("dup2", c -> duplicate(c, false));
    rules.put("dup3", c -> duplicate(c, (c.intArgument(2) & O_CLOEXEC) != 0));
    rules.put("fcntl", DescriptorRules::fcntl);
    rules.put("ioctl", DescriptorRules::ioctl);
    rules.put("unshare", c -> c.onSuccess(_ -> c.task.unshare(c.argument(0))));
    rules.put("chdir", c -> c.onSuccess(_ -> changeDirectory(c, c.name(NO_FOLDER, 0, true))));
    rules.put("fchdir", c -> c.onSuccess(_ -> changeDirectory(c, Call.nameOf(c.file(0)))));
  }

  private static void open(Call call, int folder, int flags, long descriptor) {
    Name name = call.opened != null ? call.opened : call.name(folder, 0, true);
    name = name == null ? call.names.unnamed() : opened(call, name, flags);
    OpenFile file = name == null ? null : new OpenFile(name, flags);
    call.task.descriptors.put(descriptor, file, (flags & O_CLOEXEC) != 0);
  }

  /** Returns the name that an open has opened, and reports what it changed. */
  private static Name opened(Call call, Name name, int flags) {
    if ((flags & O_PATH) != 0) {
      return call.names.keep(name);
    }
    if ((flags & O_TMPFILE) != 0) {
      Name unnamed = call.names.unknown(new Name.Place(call.names.keep(name), "(unnamed)"));
      unnamed.known = true;
      unnamed.inode.resize(0);
      call.announceDisplaced(unnamed);
      return unnamed;
    }
    if ((flags & O_CREAT) != 0 && (call.names.isAbsent(name) || (flags & O_EXCL) != 0)) {
      Name created = call.names.create(name);
      created.inode.resize(0);
      call.report(Kind.CREATE, created);
      return created;
    }
    call.names.keep(name).inode.folder |= (flags & call.architecture.directory()) != 0;
    if ((flags & O_TRUNC) != 0) {
      DataRules.truncate(call, name, 0);
    }
    return name;
  }

  /** Follows openat2, whose event has only the address of its flags. */
  private static void openat2(Call call, long descriptor) {
    if (call.hasArgument(PAUSED_FLAGS)) {
      open(call, 0, call.intArgument(PAUSED_FLAGS), descriptor);
      return;
    }
    call.flag(Flag.HIDDEN_FLAGS, true);
    open(call, 0, O_CREAT | O_CLOEXEC, descriptor); // if the file was absent, it was created
    OpenFile file = call.task.descriptors.get(descriptor);
    if (file != null) {
      file.flagsHidden = true;
      file.position = file.name.inode.sizeBytes == 0 ? 0 : FileCall.UNKNOWN; // it may append
    }
  }

  private static void openInMemory(Call call, long descriptor) {
    Name name = call.names.inMemory();
    OpenFile file = name == null ? null : new OpenFile(name, 0);
    call.task.descriptors.put(descriptor, file, (call.intArgument(1) & MFD_CLOEXEC) != 0);
  }

  private static void closeRange(Call call) {
    long first = Integer.toUnsignedLong(call.intArgument(0));
    long last = Integer.toUnsignedLong(call.intArgument(1));
    if ((call.intArgument(2) & CLOSE_RANGE_UNSHARE) != 0) {
      call.task.unshare(Task.CLONE_FILES);
    }
    if ((call.intArgument(2) & CLOSE_RANGE_CLOEXEC) != 0) {
      call.task.descriptors.closeOnExec(first, last, true);
    } else {
      call.task.descriptors.close(first, last);
    }
  }

  private static void duplicate(Call call, boolean closesOnExec) {
    OpenFile file = call.file(0);
    call.onSuccess(copy -> {
      if (copy == STANDARD_OUTPUT && call.task.awaitsOutput) {
        call.task.awaitsOutput = false;
        call.task.descriptors.put(copy, new OpenFile(call.names.output(), 0), false);
      } else if (copy != call.intArgument(0)) {
        call.task.descriptors.put(copy, file, closesOnExec);
      }
    });
  }

  private static void fcntl(Call call) {
    switch (call.intArgument(1)) {
      case F_DUPFD -> duplicate(call, false);
      case F_DUPFD_CLOEXEC -> duplicate(call, true);
      case F_SETFD -> closeOnExec(call, (call.intArgument(2) & FD_CLOEXEC) != 0);
      case F_SETFL -> setFlags(call, call.file(0));
      default -> {}
    }
  }

  private static void ioctl(Call call) {
    switch (call.intArgument(1)) {
      case FIOCLEX -> closeOnExec(call, true);
      case FIONCLEX -> closeOnExec(call, false);
      case DataRules.FICLONE, DataRules.FICLONERANGE -> DataRules.cloneFile(call);
      default -> {}
    }
  }

  private static void closeOnExec(Call call, boolean closes) {
    int descriptor = call.intArgument(0);
    call.onSuccess(_ -> call.task.descriptors.closeOnExec(descriptor, descriptor, closes));
  }

  private static void setFlags(Call call, OpenFile file) {
    int settable = O_APPEND | call.architecture.direct(); // Linux ignores O_SYNC here
    if (file != null) {
      call.onSuccess(_ -> file.flags = (file.flags & ~settable) | (call.intArgument(2) & settable));
    }
  }

  private static void changeDirectory(Call call, Name name) {
    call.task.changeDirectory(name == null ? null : call.names.keep(name));
  }
}
