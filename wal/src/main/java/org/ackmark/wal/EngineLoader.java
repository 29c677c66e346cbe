package org.ackmark.wal;

import org.ackmark.wal.service.Services;

/** Loads the log implementation ({@link WalEngine}) on first use. Thread-safe. */
final class EngineLoader {
  // Not set by a class initializer: after one error, such as a full stack, no log could be opened.
  private static volatile WalEngine engine;

  private EngineLoader() {}

  /** Returns the engine. Threads that race may each make one, which is harmless. */
  static WalEngine engine() {
    WalEngine found = engine;
    if (found == null) {
      found =
          Services.load(
              WalEngine.class, WalEngine.class.getPackageName() + ".commit.DefaultEngine");
      engine = found;
    }
    return found;
  }
}
