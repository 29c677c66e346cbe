package org.ackmark.bench.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildStep;
import org.ackmark.bench.process.Checkout;
import org.ackmark.bench.process.DirectoryTrees;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Builds Ackmark's two distribution archives and holds their paths.
 *
 * @param withRuntime the archive for this platform, with a bundled Java runtime
 * @param withoutRuntime the portable archive, which needs an installed Java 25
 */
record Archives(Path withRuntime, Path withoutRuntime) {
  private static final Path TARGET = Path.of("target", "package");

  /**
   * Builds the program and packs it. Takes about a minute.
   *
   * @throws UsageException if there is no checkout to build from, or the build fails
   */
  static Archives make() throws IOException, InterruptedException {
    Path root =
        Checkout.root()
            .orElseThrow(() ->
                new UsageException(
                    "ackmark package builds from source; run it in a source checkout"));
    Path target = root.resolve("benchmarks").resolve(TARGET);
    DirectoryTrees.delete(target); // jlink writes into no directory that exists
    String platform = platform();
    BuildStep.run(
        root,
        "mvn",
        "-q",
        "-B",
        "-DbuildOnly",
        "-Ppackage",
        "-Dackmark.target=" + TARGET,
        "-Dackmark.platform=" + platform,
        "-Dackmark.commit=" + Checkout.commitForJar(),
        "package");
    String name = "ackmark-" + Checkout.version() + "-";
    return new Archives(
        target.resolve(name + platform + ".tar.gz"), target.resolve(name + "any-java-25.tar.gz"));
  }

  /** Copies the archives to a directory, each with a file for {@code sha256sum -c} beside it. */
  Archives copyTo(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Path archive : List.of(withRuntime, withoutRuntime)) {
      Path copy = folder.resolve(archive.getFileName());
      Files.copy(archive, copy, StandardCopyOption.REPLACE_EXISTING);
      String hash = DigestUtils.sha256Hex(Files.readAllBytes(copy));
      Files.writeString(
          folder.resolve(copy.getFileName() + ".sha256"), hash + "  " + copy.getFileName() + "\n");
    }
    return new Archives(
        folder.resolve(withRuntime.getFileName()), folder.resolve(withoutRuntime.getFileName()));
  }

  /** Names the platform as downloads of Java do, such as {@code linux-x64}. */
  private static String platform() {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT).replace(" ", "");
    String processor = System.getProperty("os.arch");
    return (system.startsWith("mac") ? "macos" : system)
        + "-"
        + (processor.equals("amd64") || processor.equals("x86_64") ? "x64" : processor);
  }
}
