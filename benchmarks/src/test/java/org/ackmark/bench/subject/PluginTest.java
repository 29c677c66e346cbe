package org.ackmark.bench.subject;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ackmark.bench.process.OwnLogSource;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.Versioned;
import tools.jackson.core.json.JsonFactory;

/** What a plugin's log can load, and what its hash covers. */
class PluginTest {
  private static final String SLF4J = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";
  private static final OwnLogSource SOURCE =
      new OwnLogSource(
          "Inside",
          """
          import java.nio.ByteBuffer;
          import java.nio.file.Path;
          import java.util.*;
          import org.ackmark.wal.*;
          import org.ackmark.wal.spi.*;
          public class Inside implements LogProvider, ForeignLog {
            private final long made = own();
            private String settings = "a";
            private long own() {
              return Thread.currentThread().getContextClassLoader() == getClass().getClassLoader() ? 1 : 0;
            }
            public String name() { return "inside"; }
            public Guarantee guarantee() { return Guarantee.NOTHING; }
            public Optional<String> settings() { return Optional.of(settings); }
            public List<LogProvider> otherSettings() {
              Inside other = new Inside();
              other.settings = "b";
              return List.of(other);
            }
            public ForeignLog open(Path directory) { return new Inside(); }
            public long append(ByteBuffer record) { return made + own(); }
            public void await(long token) {}
            public void replay(RecordVisitor visitor) {}
            public void close() {}
          }
          """);

  @TempDir private static Path adapter;
  @TempDir private Path folder;

  @BeforeAll
  static void compile() throws IOException {
    SOURCE.compile(adapter);
  }

  private static PluginLoader loader(Path... libraries) {
    List<Path> places = new ArrayList<>(List.of(adapter));
    places.addAll(List.of(libraries));
    return new PluginLoader(new Plugin(places, List.of()));
  }

  private static String hash(Path... libraries) {
    return CodeVersion.of(Logs.all(List.of(loader(libraries))).getFirst());
  }

  private Path jar(String name, long timeMs, String entry, String text) throws IOException {
    return jar(name, timeMs, entry, text.getBytes(UTF_8));
  }

  private Path jar(String name, long timeMs, String entry, byte[] bytes) throws IOException {
    Path jar = folder.resolve(name);
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      ZipEntry file = new ZipEntry(entry);
      file.setTime(timeMs);
      out.putNextEntry(file);
      out.write(bytes);
    }
    return jar;
  }

  private Path copyOf(Class<?> type) throws IOException {
    String file = type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream("/" + file)) {
      return jar("copy.jar", 0, file, in.readAllBytes());
    }
  }

  private static Path source(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  @Test
  void shouldNotReplaceTheLogsOwnLibraryWithAckmarks() throws Exception {
    String name = Versioned.class.getName();
    Path own = copyOf(Versioned.class);
    assertEquals(own, source(loader(own).loadClass(name)));
    assertEquals(source(JsonFactory.class), source(loader().loadClass(name)));
  }

  @Test
  void shouldLinkALibraryThatTheLogLacksToThoseThatItHas() throws Exception {
    Path own = copyOf(Versioned.class);
    Class<?> lacking = loader(own).loadClass(JsonFactory.class.getName());
    assertNotSame(JsonFactory.class, lacking);
    assertEquals(own, source(lacking.getClassLoader().loadClass(Versioned.class.getName())));
  }

  @Test
  void shouldIgnoreABundledCopyOfTheInterface() throws Exception {
    PluginLoader loader = loader(copyOf(LogProvider.class));
    assertSame(LogProvider.class, loader.loadClass(LogProvider.class.getName()));
    assertEquals("inside", Logs.all(List.of(loader)).getFirst().name());
  }

  @Test
  void shouldNotAddAckmarksServicesToTheLogsOwn() throws Exception {
    PluginLoader loader = loader(jar("logging.jar", 0, SLF4J, "Own"));
    assertEquals(1, Collections.list(loader.getResources(SLF4J)).size());
    assertNotEquals(loader.getResource(SLF4J), loader().getResources(SLF4J).nextElement());
  }

  @Test
  void shouldSetTheContextLoaderOnlyWhileTheLogRuns() throws IOException {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (ForeignLog log = Logs.all(List.of(loader())).getFirst().open(folder)) {
      assertEquals(2, log.append(ByteBuffer.allocate(0)));
      assertSame(before, Thread.currentThread().getContextClassLoader());
    }
  }

  @Test
  void shouldNotKeepAHashWhenALibraryOrAResourceChanges() throws IOException {
    assertNotEquals(hash(jar("a.jar", 0, "lib.so", "1")), hash(jar("b.jar", 0, "lib.so", "2")));
    Path directory = Files.createDirectory(folder.resolve("conf"));
    Files.writeString(directory.resolve("log.properties"), "sync=true");
    String before = hash(directory);
    Files.writeString(directory.resolve("log.properties"), "sync=nope");
    assertNotEquals(before, hash(directory));
  }

  @Test
  void shouldNotMissAJarThatOnlyAManifestNames() throws IOException {
    Path main = jar("main.jar", 0, "META-INF/MANIFEST.MF", "Class-Path: linked.jar\n");
    jar("linked.jar", 0, "A.class", "1");
    String before = hash(main);
    jar("linked.jar", 0, "A.class", "2");
    assertNotEquals(before, hash(main));
  }

  @Test
  void shouldNotChangeAHashWithTimesNamesOrOrder() throws IOException {
    Path stamp = jar("e.jar", 0, "META-INF/maven/a/b/pom.properties", "#Monday");
    assertEquals(
        hash(jar("a.jar", 0, "A.class", "1"), jar("b.jar", 0, "B.class", "2")),
        hash(jar("c.jar", 1L << 40, "B.class", "2"), jar("d.jar", 0, "A.class", "1"), stamp));
  }

  @Test
  void shouldChangeAHashWithTheOrderIfAnotherClassIsThenLoaded() throws IOException {
    Path one = jar("a.jar", 0, "A.class", "1");
    Path other = jar("b.jar", 0, "A.class", "2");
    assertNotEquals(hash(one, other), hash(other, one));
  }

  @Test
  void shouldNotChangeAHashWithResultsThatAreStoredBesideTheLog() throws IOException {
    String before = hash(folder);
    Files.writeString(Files.createDirectory(folder.resolve("out")).resolve("run.json"), "{}");
    assertEquals(before, hash(folder));
  }

  @Test
  void shouldTellSettingsApartAndStoreTheHashOfCrashResults() {
    List<LogSpec> logs = Logs.all(List.of(loader())).stream().map(LogSpec::of).toList();
    assertNotEquals(logs.get(0).codeVersion(), logs.get(1).codeVersion());
    assertEquals(
        Optional.of(logs.get(0).crashedLog().orElseThrow().codeVersion()),
        logs.get(0).knobs().value(CrashedLog.CODE_VERSION));
  }

  @Test
  void shouldPassOnWhetherAPluginAllowsSeveralInstances() throws IOException {
    assertFalse(Logs.all(List.of(loader())).getFirst().allowsSeveralInstances());

    SOURCE
        .with(
            "public String name()",
            "public boolean allowsSeveralInstances() { return own() == 1; } public String name()")
        .compile(folder);
    PluginLoader loader = new PluginLoader(new Plugin(List.of(folder), List.of()));
    assertTrue(Logs.all(List.of(loader)).getFirst().allowsSeveralInstances());
  }
}
