package org.ackmark.wal.io;

import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether this process can make Linux system calls directly, through Java's foreign function
 * API.
 */
public final class ForeignFunctions {
  private static final Optional<String> MISSING = find(System.getProperty("os.name"));

  private ForeignFunctions() {}

  /**
   * Returns the reason why direct system calls are unavailable, as a sentence fragment; empty if
   * they are available. Without them, files are accessed through the JDK's channels, and only
   * {@link FileMethod#portable} methods work.
   */
  public static Optional<String> missing() {
    return MISSING;
  }

  /** The kernel page size in bytes: 4 KiB on x86, up to 64 KiB elsewhere. */
  public static long pageBytes() {
    return MemoryCalls.PAGE_BYTES;
  }

  static Optional<String> find(String system) {
    if (!system.equals("Linux")) {
      return Optional.of("this system is " + system + ", not Linux");
    }
    try {
      // Each class links its functions when it is initialised.
      for (Class<?> calls :
          List.of(
              LibC.class, FileCalls.class, LockCalls.class, MemoryCalls.class, FutexCalls.class)) {
        MethodHandles.lookup().ensureInitialized(calls);
      }
      return Optional.empty();
    } catch (IllegalAccessException e) {
      throw new LinkageError("a class of this package is inaccessible", e);
    } catch (LinkageError e) {
      return Optional.of(
          e.getCause() instanceof IllegalCallerException
              ? "this JVM was not started with " + JvmFlags.nativeAccess()
              : "this JVM can't call native functions (" + e.getCause() + ")");
    }
  }
}
