package org.ackmark.peers.artemis;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.apache.artemis.nativo.jlibaio.LibaioContext;

/**
 * Loads Artemis' native library from its jar. Artemis itself looks only in {@code
 * java.library.path}, where an Artemis server installation keeps the unpacked library.
 */
final class NativeLibrary {
  private static final String PLACE = "/lib/linux-x86_64/libartemis-native-64.so";

  static final boolean LOADED = LibaioContext.isLoaded() || load();

  private NativeLibrary() {}

  @SuppressWarnings("restricted") // the flag enable-native-access is given
  private static boolean load() {
    try (InputStream library = LibaioContext.class.getResourceAsStream(PLACE)) {
      if (library == null) {
        return false;
      }
      Path copy = Files.createTempFile("libartemis-native", ".so");
      try {
        Files.copy(library, copy, StandardCopyOption.REPLACE_EXISTING);
        System.load(copy.toString());
      } finally {
        Files.delete(copy);
      }
      Field loaded = LibaioContext.class.getDeclaredField("loaded");
      loaded.setAccessible(true);
      loaded.setBoolean(null, true);
      return true;
    } catch (UnsatisfiedLinkError e) {
      return false; // no libaio, or another processor
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("Artemis' native library can't be unpacked: " + e, e);
    }
  }
}
