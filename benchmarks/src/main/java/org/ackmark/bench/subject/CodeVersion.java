package org.ackmark.bench.subject;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.wal.Wal;
import org.ackmark.wal.spi.LogProvider;

/**
 * Computes a hash of a log implementation, as 16 hexadecimal digits. Crash test results apply only
 * to code with the same hash. Comments and line numbers do not affect the hash of Ackmark's own
 * log.
 */
final class CodeVersion {
  private static final int SHOWN_BYTES = 8;
  private static final String PACKAGE = "org/ackmark/wal";

  /** Stack maps follow from the code; computing them would need every class that it names. */
  private static final ClassFile CODE_ONLY =
      ClassFile.of(
          ClassFile.DebugElementsOption.DROP_DEBUG,
          ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
          ClassFile.StackMapsOption.DROP_STACK_MAPS);

  /** Computed once, because it reads about 150 classes. */
  private static final String OF_LOG = of(Wal.class, PACKAGE);

  /** Computed once for each log, because the verdict on every crash state asks for it. */
  private static final ClassValue<String> OF_FILES =
      new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> provider) {
          return provider.getClassLoader() instanceof PluginLoader loader
              ? of(loader.plugin())
              : of(provider, "");
        }
      };

  private CodeVersion() {}

  static String ofLog() {
    return OF_LOG;
  }

  /** Returns the hash for a third-party log: all that it can load, and what it says of itself. */
  static String of(LogProvider log) {
    return hash(
        List.of(
            OF_FILES.get(Logs.type(log)),
            log.name(),
            log.guarantee().name() + log.lossWindow().map(Object::toString).orElse(""),
            log.version().orElse(""),
            log.settings().orElse("")));
  }

  /** A plugin can also use Ackmark's log and libraries. The names of those jars hold versions. */
  private static String of(Plugin plugin) {
    try (Stream<Path> libraries = Files.list(Checkout.libraries())) {
      List<String> parts = new ArrayList<>(PluginContents.of(plugin.places()));
      parts.add(OF_LOG);
      libraries
          .map(jar -> jar.getFileName().toString())
          .filter(name -> name.endsWith(".jar") && !name.startsWith("ackmark"))
          .sorted()
          .forEach(parts::add);
      return hash(parts);
    } catch (IOException e) {
      throw new UncheckedIOException("can't read the files in " + plugin.places(), e);
    }
  }

  private static String hash(List<String> parts) {
    MessageDigest digest = Fingerprint.sha256();
    parts.forEach(part -> digest.update((part + '\0').getBytes(StandardCharsets.UTF_8)));
    return HexFormat.of().formatHex(digest.digest(), 0, SHOWN_BYTES);
  }

  static String of(Class<?> one, String folder) {
    try {
      Path at = Path.of(one.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(at)) {
        return hash(at.resolve(folder));
      }
      try (FileSystem files = FileSystems.newFileSystem(at)) {
        return hash(files.getPath("/" + folder));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "can't read the class files in the jar or directory that contains " + one.getName(), e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException(one.getName() + " was not loaded from a file", e);
    }
  }

  static String hash(Path classes) throws IOException {
    List<Path> files =
        DirectoryTrees.files(classes).stream()
            .filter(f -> f.toString().endsWith(".class"))
            .toList();
    MessageDigest digest = Fingerprint.sha256();
    for (Path file : files) {
      digest.update(classes.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
      digest.update(codeOf(Files.readAllBytes(file)));
    }
    return HexFormat.of().formatHex(digest.digest(), 0, SHOWN_BYTES);
  }

  private static byte[] codeOf(byte[] compiled) {
    return CODE_ONLY.transformClass(
        CODE_ONLY.parse(compiled),
        ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
  }
}
