package org.ackmark.bench.replicas.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * This program with a Java runtime, laid out as in the archive of {@code ackmark package}. The
 * runtime is made only if a host needs it. Thread-safe.
 */
final class ProgramCopy implements AutoCloseable {
  /** As {@code ackmark.runtime-modules} in benchmarks/pom.xml. */
  static final String MODULES =
      "java.base,java.logging,java.management,java.naming,java.xml,jdk.management,"
          + "jdk.unsupported,jdk.zipfs";

  private static final int NAME_DIGITS = 16;

  /** In the past on every host, because tar warns of times in the future. */
  private static final long FILE_TIME_MS = 1_000_000_000_000L;

  private static final Duration JLINK_TIMEOUT = Duration.ofMinutes(5);

  /** A hash of the program's files and of the version of Java. */
  final String name;

  private final Path javaHome;
  private final SortedMap<String, Path> program;
  private SortedMap<String, Path> all; // null until it is needed
  private Path linked; // holds the output of jlink; null if there is none

  /**
   * Reads the files to name the copy.
   *
   * @param program the files other than the runtime, by their names in the copy
   */
  ProgramCopy(Map<String, Path> program, Path javaHome) throws IOException {
    this.program = new TreeMap<>(program);
    this.javaHome = javaHome;
    MessageDigest hash = DigestUtils.getSha256Digest();
    for (String property : List.of("java.vendor", "java.runtime.version", "os.arch")) {
      hash.update(System.getProperty(property, "").getBytes(UTF_8));
    }
    for (Map.Entry<String, Path> file : this.program.entrySet()) {
      hash.update(file.getKey().getBytes(UTF_8));
      hash.update(Files.readAllBytes(file.getValue()));
    }
    name = HexFormat.of().formatHex(hash.digest()).substring(0, NAME_DIGITS);
  }

  /**
   * Returns the running program.
   *
   * @throws UsageException if it does not run from a checkout or an archive
   */
  static ProgramCopy own() throws IOException {
    Path jar = Checkout.jar().orElseThrow(ProgramCopy::notCopyable);
    Path home = Checkout.home().orElseThrow(ProgramCopy::notCopyable);
    Map<String, Path> files = new TreeMap<>();
    files.put("ackmark", home.resolve("ackmark"));
    files.put("jvm.options", home.resolve("jvm.options"));
    files.put("app/ackmark.jar", jar);
    try (JarFile file = new JarFile(jar.toFile())) {
      String classPath =
          file.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (String library : classPath.split(" +", -1)) {
        files.put("app/" + library, jar.resolveSibling(library));
      }
    }
    return new ProgramCopy(files, Path.of(System.getProperty("java.home")));
  }

  private static UsageException notCopyable() {
    return new UsageException(
        "--ssh can't find the files to copy; start the script ackmark of a checkout or archive");
  }

  /** Returns the size of all files. Blocks while the runtime is made. */
  long bytes() throws IOException, InterruptedException {
    long bytes = 0;
    for (Path file : files().values()) {
      bytes += Files.size(file);
    }
    return bytes;
  }

  /** Writes the tar archive that {@code install_build} in host.sh expects. */
  void writeTo(OutputStream out) throws IOException, InterruptedException {
    TarArchiveOutputStream tar = new TarArchiveOutputStream(out, UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
    for (Map.Entry<String, Path> file : files().entrySet()) {
      TarArchiveEntry entry = entry(file.getKey());
      entry.setSize(Files.size(file.getValue()));
      entry.setMode(Files.isExecutable(file.getValue()) ? 0755 : 0644);
      tar.putArchiveEntry(entry);
      Files.copy(file.getValue(), tar);
      tar.closeArchiveEntry();
    }
    tar.putArchiveEntry(entry("checksums")); // shows that nothing was cut off
    tar.closeArchiveEntry();
    tar.finish();
    out.flush();
  }

  private TarArchiveEntry entry(String path) {
    TarArchiveEntry entry = new TarArchiveEntry(name + "/" + path);
    entry.setModTime(FILE_TIME_MS);
    return entry;
  }

  private synchronized SortedMap<String, Path> files() throws IOException, InterruptedException {
    if (all == null) {
      SortedMap<String, Path> found = new TreeMap<>(program);
      Path runtime = runtime();
      for (String part : List.of("bin/java", "conf", "lib", "legal", "release")) {
        addTree(runtime, runtime.resolve(part), found);
      }
      all = found;
    }
    return all;
  }

  /** Follows links, because Linux distributions keep Java's configuration in /etc. */
  private static void addTree(Path runtime, Path part, Map<String, Path> found) throws IOException {
    if (Files.exists(part)) {
      try (Stream<Path> files = Files.walk(part, FileVisitOption.FOLLOW_LINKS)) {
        files
            .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
            .filter(file -> !file.endsWith("src.zip"))
            .forEach(file -> found.put("runtime/" + runtime.relativize(file), file));
      }
    }
  }

  /** Returns the needed part of a JDK, which is a quarter of it, or else the whole of Java. */
  private Path runtime() throws IOException, InterruptedException {
    Path jlink = javaHome.resolve("bin/jlink");
    if (!Files.isExecutable(jlink)) {
      return javaHome;
    }
    if (linked == null) {
      linked = Files.createTempDirectory("ackmark-runtime-");
    }
    Path runtime = linked.resolve("runtime");
    try {
      List<String> command =
          List.of(
              jlink.toString(),
              "-J-XX:TieredStopAtLevel=1",
              "--add-modules=" + MODULES,
              "--output=" + runtime);
      Tool.of(command, JLINK_TIMEOUT).run();
      return runtime;
    } catch (ToolException e) {
      return javaHome; // some distributions package the modules for jlink separately
    }
  }

  @Override
  public synchronized void close() throws IOException {
    if (linked != null) {
      DirectoryTrees.delete(linked);
    }
  }
}
