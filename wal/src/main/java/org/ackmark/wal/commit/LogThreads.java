package org.ackmark.wal.commit;

/**
 * Starts a log's background threads, without inheriting the caller's priority or thread-local
 * values.
 */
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
