package org.ackmark.bench.subject;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipException;

/**
 * Lists the name, size and checksum of every file that a class loader can read from some jars and
 * directories. A jar states its checksums, so it is not unpacked. The list does not depend on
 * timestamps, on where the jars are, or on how the files are divided among them.
 */
final class PluginContents {
  /** These describe the build and not the code, and often hold its time. */
  private static final Pattern ABOUT_THE_BUILD =
      Pattern.compile("META-INF/(maven/.*|MANIFEST\\.MF|[^/]*\\.(SF|RSA|DSA|EC))");

  /** A directory with one of these holds Ackmark's own data or results, which every run changes. */
  private static final List<String> OF_A_RUN = List.of(".ackmark", ".ackmark-lock", "run.json");

  private final Map<String, List<String>> copies = new TreeMap<>(); // by name, in search order
  private final Set<Path> seen = new HashSet<>();

  private PluginContents() {}

  /** Returns a line for each file. Blocks while it reads. */
  static List<String> of(List<Path> places) throws IOException {
    PluginContents contents = new PluginContents();
    for (Path place : places) {
      contents.addPlace(place);
    }
    return contents.copies.entrySet().stream()
        .map(file -> file.getKey() + " " + ordered(file.getKey(), file.getValue()))
        .toList();
  }

  /** The first copy of a file is the one that is loaded, except for those that all jars have. */
  private static List<String> ordered(String name, List<String> copies) {
    boolean common =
        name.endsWith("module-info.class")
            || (name.startsWith("META-INF/") && !name.endsWith(".class"))
            || name.matches("(LICENSE|NOTICE).*");
    return common ? copies.stream().sorted().toList() : copies;
  }

  private void addPlace(Path place) throws IOException {
    if (Files.exists(place) && seen.add(place.toRealPath())) {
      if (Files.isDirectory(place)) {
        addDirectory(place);
      } else {
        for (Path linked : addJar(place, "")) {
          addPlace(linked);
        }
      }
    }
  }

  /** Returns the places that the jar's manifest adds to the class path. */
  private List<Path> addJar(Path file, String prefix) throws IOException {
    try (JarFile jar = new JarFile(file.toFile(), false)) {
      jar.stream()
          .filter(entry -> !entry.isDirectory())
          .filter(entry -> !ABOUT_THE_BUILD.matcher(entry.getName()).matches())
          .forEach(entry -> add(prefix + entry.getName(), entry.getSize(), entry.getCrc()));
      Manifest manifest = jar.getManifest();
      String more =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return more == null
          ? List.of()
          : Stream.of(more.strip().split("\\s+")).flatMap(url -> linked(file, url)).toList();
    } catch (ZipException e) {
      return List.of(); // a class loader ignores it too
    }
  }

  private static Stream<Path> linked(Path jar, String url) {
    try {
      URI place = jar.toUri().resolve(url);
      return url.isEmpty() || !"file".equals(place.getScheme())
          ? Stream.empty()
          : Stream.of(Path.of(place));
    } catch (IllegalArgumentException e) {
      return Stream.of(jar.resolveSibling(url)); // a loader accepts more characters than a URI
    }
  }

  private void addDirectory(Path top) throws IOException {
    Files.walkFileTree(
        top,
        EnumSet.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            boolean other =
                folder.endsWith(".git")
                    || OF_A_RUN.stream().anyMatch(name -> Files.exists(folder.resolve(name)));
            return other && !folder.equals(top)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (attributes.isRegularFile() && Files.isReadable(file)) {
              addFile(top, file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE; // the log can't read it either
          }
        });
  }

  private void addFile(Path top, Path file) throws IOException {
    String name = top.relativize(file).toString();
    if (name.endsWith(".jar")) {
      if (name.contains("/")) { // the others are places of their own
        addJar(file, name + "!/");
      }
    } else if (!ABOUT_THE_BUILD.matcher(name).matches()) {
      CRC32 sum = new CRC32();
      try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
        long size = in.transferTo(OutputStream.nullOutputStream());
        add(name, size, sum.getValue());
      }
    }
  }

  private void add(String name, long size, long checksum) {
    copies.computeIfAbsent(name, _ -> new ArrayList<>()).add(size + ":" + checksum);
  }
}
