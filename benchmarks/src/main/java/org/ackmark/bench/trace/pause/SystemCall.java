package org.ackmark.bench.trace.pause;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The system calls that can be paused. Each row has the call's number on x86-64 and on ARM64, the
 * argument with the descriptor of the affected file, and the arguments with paths. -1 means none.
 */
public enum SystemCall {
  OPEN(2, -1, -1, 0),
  CREAT(85, -1, -1, 0),
  OPENAT(257, 56, -1, 1),
  OPENAT2(437, 437, -1, 1),
  TRUNCATE(76, 45, -1, 0),
  RENAME(82, -1, -1, 0, 1),
  RENAMEAT(264, 38, -1, 1, 3),
  RENAMEAT2(316, 276, -1, 1, 3),
  LINK(86, -1, -1, 0, 1),
  LINKAT(265, 37, -1, 1, 3),
  SYMLINK(88, -1, -1, 0, 1),
  SYMLINKAT(266, 36, -1, 0, 2),
  UNLINK(87, -1, -1, 0),
  UNLINKAT(263, 35, -1, 1),
  MKDIR(83, -1, -1, 0),
  MKDIRAT(258, 34, -1, 1),
  RMDIR(84, -1, -1, 0),
  MKNOD(133, -1, -1, 0),
  MKNODAT(259, 33, -1, 1),
  CHDIR(80, 49, -1, 0),
  CHMOD(90, -1, -1, 0),
  FCHMODAT(268, 53, -1, 1),
  FCHMODAT2(452, 452, -1, 1),
  CHOWN(92, -1, -1, 0),
  LCHOWN(94, -1, -1, 0),
  FCHOWNAT(260, 54, -1, 1),
  SETXATTR(188, 5, -1, 0),
  LSETXATTR(189, 6, -1, 0),
  REMOVEXATTR(197, 14, -1, 0),
  LREMOVEXATTR(198, 15, -1, 0),
  UTIMENSAT(280, 88, -1, 1),
  FCHMOD(91, 52, 0),
  FCHOWN(93, 55, 0),
  FSETXATTR(190, 7, 0),
  FREMOVEXATTR(199, 16, 0),
  FTRUNCATE(77, 46, 0),
  FALLOCATE(285, 47, 0),
  IOCTL(16, 29, 0),
  WRITE(1, 64, 0),
  PWRITE64(18, 68, 0),
  WRITEV(20, 66, 0),
  PWRITEV(296, 70, 0),
  PWRITEV2(328, 287, 0),
  SENDFILE(40, 71, 0),
  SPLICE(275, 76, 2),
  COPY_FILE_RANGE(326, 285, 2),
  FSYNC(74, 82, 0),
  FDATASYNC(75, 83, 0),
  SYNC_FILE_RANGE(277, 84, 0),
  SYNCFS(306, 267, 0),
  SYNC(162, 81, -1),
  MSYNC(26, 227, -1),
  /** Is paused only with {@code MAP_SHARED}. */
  MMAP(9, 222, 4),
  IO_SUBMIT(209, 2, -1),
  IO_URING_SETUP(425, 425, -1),
  STAT(4, -1, -1, 0),
  NEWFSTATAT(262, 79, -1, 1),
  STATX(332, 291, -1, 1),
  READ(0, 63, 0),
  PREAD64(17, 67, 0),
  READV(19, 65, 0),
  PREADV(295, 69, 0),
  /** Any call of a 32-bit program, whose calls have other numbers. */
  FOREIGN(-1, -1, -1);

  private final int x86;
  private final int arm;
  private final int descriptor;

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<Integer> paths;

  SystemCall(int x86, int arm, int descriptor, Integer... paths) {
    this.x86 = x86;
    this.arm = arm;
    this.descriptor = descriptor;
    this.paths = List.of(paths);
  }

  /** Returns the calls that do more than read a file or its attributes. */
  public static Set<SystemCall> changing() {
    return EnumSet.complementOf(EnumSet.range(STAT, PREADV));
  }

  /** Returns its number on this machine, or -1. */
  int number() {
    return Seccomp.ARM ? arm : x86;
  }

  int descriptorArgument() {
    return descriptor;
  }

  /** Returns the indexes of the arguments that point to paths. */
  public List<Integer> pathArguments() {
    return paths;
  }

  /** Returns its name in the manual pages. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
