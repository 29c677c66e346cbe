package org.ackmark.wal.io;

import java.util.ArrayList;
import java.util.List;
import net.openhft.chronicle.core.UnsafeMemory;

/** Determines the JVM command-line flags required for native and memory-mapped log file access. */
final class JvmFlags {
  private JvmFlags() {}

  static String nativeAccess() {
    return "--enable-native-access=" + name(JvmFlags.class.getModule());
  }

  /** Returns the flag that makes the jars on the module path available, as advice; or nothing. */
  static String toResolveLibraries() {
    return JvmFlags.class.getModule().isNamed()
        ? ", and start the JVM with --add-modules=ALL-MODULE-PATH,ALL-DEFAULT"
        : "";
  }

  /** Returns the flags without which chronicle-bytes can't map files, and which are missing. */
  static List<String> missingToMap() {
    // A build tool leaves optional jars on the class path, which a module does not read by itself.
    JvmFlags.class.getModule().addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
    Module jdk = Object.class.getModule();
    Module library = UnsafeMemory.class.getModule();
    List<String> missing = new ArrayList<>();
    if (!jdk.isExported("sun.nio.ch", library)) {
      missing.add("--add-exports=java.base/sun.nio.ch=" + name(library));
    }
    if (!jdk.isOpen("java.lang.reflect", library)) {
      missing.add("--add-opens=java.base/java.lang.reflect=" + name(library));
    }
    if (!mayStoreThroughUnsafe()) {
      missing.add("--sun-misc-unsafe-memory-access=allow");
    }
    return missing;
  }

  /** Java 25 allows it with a warning, by default; later versions refuse it. */
  private static boolean mayStoreThroughUnsafe() {
    try {
      UnsafeMemory.MEMORY.freeMemory(UnsafeMemory.MEMORY.allocate(1), 1);
      return true;
    } catch (UnsupportedOperationException e) {
      return false;
    }
  }

  private static String name(Module module) {
    return module.isNamed() ? module.getName() : "ALL-UNNAMED";
  }
}
