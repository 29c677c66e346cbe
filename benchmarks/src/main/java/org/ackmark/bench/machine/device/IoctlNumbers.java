package org.ackmark.bench.machine.device;

/**
 * Computes architecture-specific ioctl(2) request numbers, as the Linux macros {@code _IO} and
 * {@code _IOR} do. PowerPC encodes the direction bits differently from x86, ARM, RISC-V and s390
 * (see its {@code asm/ioctl.h}).
 *
 * @param architecture a value of the system property {@code os.arch}
 */
record IoctlNumbers(String architecture) {
  static final IoctlNumbers HERE = new IoctlNumbers(System.getProperty("os.arch"));

  /** Returns {@code BLKFLSBUF}, which is {@code _IO(0x12, 97)}. */
  long flushBuffers() {
    return request(isPowerPc() ? 1L << 29 : 0, 0x12, 97, 0);
  }

  /** Returns {@code FS_IOC_SHUTDOWN}, which is {@code _IOR('X', 125, __u32)}. */
  long shutDown() {
    return request(isPowerPc() ? 2L << 29 : 2L << 30, 'X', 125, Integer.BYTES);
  }

  /** Returns {@code FS_IOC_GETFLAGS}, which is {@code _IOR('f', 1, long)}. */
  long inodeFlags() {
    return request(isPowerPc() ? 2L << 29 : 2L << 30, 'f', 1, Long.BYTES);
  }

  private boolean isPowerPc() {
    return architecture.startsWith("ppc");
  }

  private static long request(long direction, long type, long number, long argumentBytes) {
    return direction | (argumentBytes << 16) | (type << 8) | number;
  }
}
