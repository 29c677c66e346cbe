package org.ackmark.wal.schedules;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.wal.Wal;

/**
 * A Java runtime whose locks and threads obey Fray, and the log with its {@link Hooks}. It is made
 * from the running JDK, since Fray's Maven plugin would download another one.
 */
final class FrayRuntime {
  private static final Path JDK = Path.of(System.getProperty("java.home"));
  private static final Path TASKSET = Path.of("/usr/bin/taskset");

  /** Field 39 in proc_pid_stat(5), counted from 0 at the field that follows the name. */
  private static final int PROCESSOR_FIELD = 36;

  private static final String MODULES = "java.base,java.management,java.rmi,jdk.unsupported";
  private static final String JLINK_JARS =
      "(fray-instrumentation-|fray-runtime-|asm-|kotlin-stdlib-|kotlin-reflect-).*";

  private final Path folder;
  private final Hooks hooks;

  /** Makes it in an empty folder, in about ten seconds. */
  FrayRuntime(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    this.hooks = new Hooks(home(Wal.class));
    link();
    try (InputStream agent = Search.class.getResourceAsStream("/libjvmti.so")) {
      Files.copy(agent, folder.resolve("libjvmti.so"));
    }
    // Fray walks such a map at each step; with its hooks in it, a schedule takes twice as long.
    replace(JDK, "ConcurrentHashMap", UnaryOperator.identity());
    replace(folder.resolve("java"), "ScheduledThreadPoolExecutor", Hooks::inVirtualTime);
    hooks.add(home(Wal.class), folder.resolve("classes"));
    hooks.add(home(Search.class).resolve("org/ackmark/wal/schedules"), folder.resolve("classes"));
  }

  /** Why this machine can't make one; empty if it can. */
  static Optional<String> missing() {
    String system = System.getProperty("os.name") + " " + System.getProperty("os.arch");
    if (!system.equals("Linux amd64")) {
      return Optional.of("Fray's native agent is taken for Linux amd64, and this is " + system);
    } else if (Runtime.version().feature() != 25) {
      return Optional.of("Fray changes the classes of a JDK 25, not " + Runtime.version());
    }
    boolean links = Files.isExecutable(JDK.resolve("bin/jlink"));
    return links ? Optional.empty() : Optional.of("there is no jlink in " + JDK);
  }

  /** Thrown where the JDK has neither modules to link nor a runtime that can be linked again. */
  static final class NotLinkable extends IOException {
    private static final long serialVersionUID = 1L;

    NotLinkable(String output) {
      super(output);
    }
  }

  static Path home(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String jars(String names) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> Path.of(entry).getFileName().toString().matches(names))
        .collect(Collectors.joining(File.pathSeparator));
  }

  private void link() throws IOException, InterruptedException {
    Process jlink =
        new ProcessBuilder(
                JDK.resolve("bin/jlink").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-J-javaagent:" + jars("fray-instrumentation-jdk-.*"),
                "-J--module-path=" + jars(JLINK_JARS),
                "-J--class-path=" + jars(JLINK_JARS),
                "-J--add-modules=org.pastalab.fray.instrumentation.jdk",
                "--add-modules=" + MODULES,
                "--fray-instrumentation",
                "--output=" + folder.resolve("java"))
            .redirectErrorStream(true)
            .start();
    String output = new String(jlink.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (jlink.waitFor() != 0) {
      boolean ofJdk = output.matches("(?s).*(run-time image|packaged modules|has been modified).*");
      throw ofJdk ? new NotLinkable(output) : new IOException("jlink: " + output);
    }
  }

  /** Replaces a class of {@code java.util.concurrent} with a change of that in {@code runtime}. */
  private void replace(Path runtime, String name, UnaryOperator<byte[]> change) throws IOException {
    String concurrent = "java.base/java/util/concurrent";
    Path target = Files.createDirectories(folder.resolve(concurrent));
    Map<String, String> home = Map.of("java.home", runtime.toString());
    try (FileSystem image = FileSystems.newFileSystem(URI.create("jrt:/"), home);
        DirectoryStream<Path> classes =
            Files.newDirectoryStream(image.getPath("/modules", concurrent), name + "*")) {
      for (Path each : classes) {
        byte[] changed = change.apply(Files.readAllBytes(each));
        Files.write(target.resolve(each.getFileName().toString()), changed);
      }
    }
  }

  /** Returns a folder with the hooked copies of these classes, for {@link #start}. */
  Path withHooks(Path classes) throws IOException {
    Path hooked = Files.createTempDirectory(folder, "changed");
    hooks.add(classes, hooked);
    return hooked;
  }

  /**
   * Starts a {@link Search}, whose output and errors are the process's input stream.
   *
   * @param changed folders of classes that replace those of the log
   */
  Process start(List<Path> changed, long firstSeed, long schedules, long seconds)
      throws IOException {
    List<String> classPath = new ArrayList<>();
    changed.forEach(classes -> classPath.add(classes.toString()));
    classPath.add(folder.resolve("classes").toString());
    classPath.add(jars("(?!fray-runtime-).*")); // that one is in java.base
    List<String> command = new ArrayList<>(onOneProcessor());
    command.addAll(
        List.of(
            folder.resolve("java/bin/java").toString(),
            "-agentpath:" + folder.resolve("libjvmti.so"),
            "--patch-module=java.base=" + folder.resolve("java.base"),
            "--enable-native-access=ALL-UNNAMED",
            "-XX:ActiveProcessorCount=1", // the log then sleeps without spinning first
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx512m",
            "-cp",
            String.join(File.pathSeparator, classPath),
            Search.class.getName(),
            Files.createTempDirectory(folder, "notes").toString(),
            Long.toString(firstSeed),
            Long.toString(schedules),
            Long.toString(seconds)));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /**
   * Returns the words that keep a command on the present processor; none without {@code taskset}.
   * Only one thread of a search runs at a time, and waking it on another processor is slow.
   */
  private static List<String> onOneProcessor() throws IOException {
    if (!Files.isExecutable(TASKSET)) {
      return List.of();
    }
    String stat = Files.readString(Path.of("/proc/thread-self/stat"), StandardCharsets.ISO_8859_1);
    String[] afterName = stat.substring(stat.lastIndexOf(") ") + 2).split(" ");
    return List.of(TASKSET.toString(), "-c", afterName[PROCESSOR_FIELD]);
  }
}
