package org.ackmark.wal.commit;

/** Starts the threads of a log, which take nothing over from the caller that first needs them. */
final class LogThreads {
  private LogThreads() {}

  static Thread start(String name, Runnable work) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .priority(Thread.NORM_PRIORITY)
        .inheritInheritableThreadLocals(false)
        .start(work);
  }
}
