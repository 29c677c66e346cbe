package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.ModuleAttribute;
import java.lang.constant.ModuleDesc;
import java.lang.constant.PackageDesc;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ackmark.wal.commit.DefaultEngine;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.Disk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link Wal#open} finds its engine however an application packages and loads the library. */
class RepackagingTest {
  private static final String PACKAGE = "org.ackmark.wal";
  private static final String SERVICE_FILE = "META-INF/services/org.ackmark.wal.WalEngine";
  private static final String ENGINE_FILE = "org/ackmark/wal/commit/DefaultEngine.class";

  @TempDir private Path directory;

  private final Map<String, byte[]> entries = new TreeMap<>();

  @BeforeEach
  void readLibrary() throws Exception {
    Path root = Path.of(Wal.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        entries.put(root.relativize(file).toString(), Files.readAllBytes(file));
      }
    }
  }

  private Path jar() throws IOException {
    Path jar = directory.resolve(PACKAGE + ".jar"); // the name of an automatic module
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.setLevel(0);
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue());
      }
    }
    return jar;
  }

  /** The context loader stays that of the tests, which has another copy of the library. */
  private void assertOpensOnClassPath(String walPackage) throws Exception {
    URL[] jars = {jar().toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
      assertOpens(loader, walPackage);
    }
  }

  private void assertOpensOnModulePath() throws Exception {
    ModuleLayer boot = ModuleLayer.boot();
    Configuration modules =
        boot.configuration().resolve(ModuleFinder.of(jar()), ModuleFinder.of(), Set.of(PACKAGE));
    ModuleLayer layer =
        boot.defineModulesWithOneLoader(modules, ClassLoader.getPlatformClassLoader());
    assertOpens(layer.findLoader(PACKAGE), PACKAGE);
  }

  private void assertOpens(ClassLoader loader, String walPackage) throws Exception {
    Class<?> wal = loader.loadClass(walPackage + ".Wal");
    Class<?> variants = loader.loadClass(walPackage + ".Variant");
    Class<?> options = loader.loadClass(walPackage + ".WalOptions");
    Object memory =
        options.getMethod("of", variants).invoke(null, variants.getField("MEMORY").get(null));
    try (AutoCloseable log =
        (AutoCloseable)
            wal.getMethod("open", Path.class, options).invoke(null, directory, memory)) {
      assertSame(loader, log.getClass().getClassLoader());
      assertEquals(
          1L, wal.getMethod("append", ByteBuffer.class).invoke(log, ByteBuffer.allocate(1)));
    }
  }

  /** Tools that remove unused classes keep the engine only because it is a declared service. */
  @Test
  void shouldDeclareItsEngineAsAService() {
    assertInstanceOf(
        DefaultEngine.class, ServiceLoader.load(WalEngine.class).findFirst().orElseThrow());
  }

  @Test
  void shouldNotTakeTheEngineOfTheContextClassLoader() throws Exception {
    assertOpensOnClassPath(PACKAGE);
  }

  @Test
  void shouldOpenWithoutItsServiceFile() throws Exception {
    entries.remove(SERVICE_FILE);
    assertOpensOnClassPath(PACKAGE);
  }

  @Test
  void shouldCopySnapshotsWithAndWithoutItsServiceFiles() throws Exception {
    assertTrue(ServiceLoader.load(SnapshotCopies.Provider.class).findFirst().isPresent());
    entries.keySet().removeIf(name -> name.startsWith("META-INF/"));
    URL[] jars = {jar().toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
      Object copies =
          loader
              .loadClass(SnapshotCopies.class.getName())
              .getMethod("in", loader.loadClass(Disk.class.getName()))
              .invoke(null, (Object) null);
      assertSame(loader, copies.getClass().getClassLoader());
    }
  }

  @Test
  void shouldOpenWhenItsClassesAreRelocatedAndItsServiceFileIsNot() throws Exception {
    byte[] service = entries.remove(SERVICE_FILE);
    rename("ackmark/wal", "example/wal");
    entries.put(SERVICE_FILE, service);
    assertOpensOnClassPath("org.example.wal");
  }

  @Test
  void shouldOpenWhenItsEngineIsRenamedInItsServiceFileToo() throws Exception {
    rename("DefaultEngine", "RenamedEngine");
    assertOpensOnClassPath(PACKAGE);
  }

  /** The names must be equally long, so that class files stay valid. */
  private void rename(String from, String to) {
    Map<String, byte[]> before = Map.copyOf(entries);
    entries.clear();
    before.forEach((name, bytes) -> {
      String text = new String(bytes, StandardCharsets.ISO_8859_1);
      // Tools don't see the name that the loader computes.
      String renamed = text.replaceAll("(?<!\\x01\\.commit\\.)" + from, to);
      entries.put(name.replace(from, to), renamed.getBytes(StandardCharsets.ISO_8859_1));
    });
  }

  @Test
  void shouldOpenAsItsOwnModule() throws Exception {
    assertOpensOnModulePath();
  }

  /** An application that merges the library into its own module. */
  @Test
  void shouldOpenAsAnExplicitModuleThatDeclaresNoService() throws Exception {
    ModuleAttribute module =
        ModuleAttribute.of(
            ModuleDesc.of(PACKAGE),
            builder ->
                builder
                    .requires(ModuleDesc.of("java.base"), ClassFile.ACC_MANDATED, null)
                    .exports(PackageDesc.of(PACKAGE), 0));
    entries.put("module-info.class", ClassFile.of().buildModule(module));
    assertOpensOnModulePath();
  }

  /** The negative control. */
  @Test
  void shouldNameWhatIsMissingWithoutItsEngine() {
    entries.keySet().removeAll(Set.of(SERVICE_FILE, ENGINE_FILE));

    Throwable failure =
        assertThrows(InvocationTargetException.class, () -> assertOpensOnClassPath(PACKAGE))
            .getCause();

    assertInstanceOf(IllegalStateException.class, failure);
    assertTrue(failure.getMessage().contains(SERVICE_FILE), failure::getMessage);
  }
}
