package org.ackmark.wal;

import java.util.ServiceLoader;

/**
 * Loads the log implementation ({@link WalEngine}) on first use, with this library's own class
 * loader. The thread's context class loader is not used, because it may not find this library, or
 * may find a different copy of it. Thread-safe.
 */
final class EngineLoader {
  // Not set by a class initializer: after one error, such as a full stack, no log could be opened.
  private static volatile WalEngine engine;

  private EngineLoader() {}

  /** Returns the engine. Threads that race may each make one, which is harmless. */
  static WalEngine engine() {
    WalEngine found = engine;
    if (found == null) {
      found = load();
      engine = found;
    }
    return found;
  }

  private static WalEngine load() {
    // For a jar that an application has turned into an explicit module, without a "uses" clause.
    WalEngine.class.getModule().addUses(WalEngine.class);
    return ServiceLoader.load(WalEngine.class, WalEngine.class.getClassLoader())
        .findFirst()
        .orElseGet(EngineLoader::loadDefault);
  }

  /** Many builds of a single jar drop META-INF, or relocate classes and leave service files. */
  private static WalEngine loadDefault() {
    String name = WalEngine.class.getPackageName() + ".commit.DefaultEngine";
    try {
      return Class.forName(name).asSubclass(WalEngine.class).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "ackmark-wal is incomplete: a jar that repackages it must keep META-INF/services/%s and %s"
              .formatted(WalEngine.class.getName(), name),
          e);
    }
  }
}
