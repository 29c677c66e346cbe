package org.ackmark.wal.io;

import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;
import org.ackmark.wal.thread.Futex;

/**
 * Checks whether this process can make Linux system calls directly, through Java's foreign function
 * API.
 */
final class ForeignFunctions {
  private static final Optional<String> MISSING = find(System.getProperty("os.name"));

  private ForeignFunctions() {}

  /**
   * Returns the reason why direct system calls are unavailable, as a sentence fragment; empty if
   * they are available. Without them, files are accessed through the JDK's channels, and only
   * {@link FileMethod#portable} methods work.
   */
  static Optional<String> missing() {
    return MISSING;
  }

  static Optional<String> find(String system) {
    if (!system.equals("Linux")) {
      return Optional.of("this system is " + system + ", not Linux");
    }
    try {
      // Each class links its functions when it is initialised.
      for (Class<?> calls :
          List.of(LibC.class, FileCalls.class, LockCalls.class, MemoryCalls.class, Futex.class)) {
        MethodHandles.lookup().ensureInitialized(calls);
      }
      return Optional.empty();
    } catch (IllegalAccessException e) {
      throw new LinkageError("a class of this module is inaccessible", e);
    } catch (LinkageError e) {
      return Optional.of(
          e.getCause() instanceof IllegalCallerException
              ? "this JVM was not started with " + JvmFlags.nativeAccess()
              : "this JVM can't call native functions (" + e.getCause() + ")");
    }
  }
}
