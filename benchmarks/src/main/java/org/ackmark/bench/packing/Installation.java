package org.ackmark.bench.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.BuildStep;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * Installs and uninstalls Ackmark under a prefix such as {@code ~/.local}. Each version has its own
 * directory in {@code lib/ackmark}, and {@code bin/ackmark} is a symbolic link to the current
 * version.
 *
 * @param prefix an absolute path
 */
record Installation(Path prefix) {
  private static final String PLUGINS = "plugins";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSSSSS", Locale.ROOT);

  Path command() {
    return prefix.resolve("bin").resolve("ackmark");
  }

  private Path versions() {
    return prefix.resolve("lib").resolve("ackmark");
  }

  /**
   * Unpacks an archive and makes it the current version, with the user's plugins of the last one.
   * The version before it stays until the next installation, since a run may still use it; older
   * ones are deleted.
   *
   * @return the completion files and manual pages that were skipped because unrelated files exist
   *     at their paths
   * @throws UsageException if {@link #command} exists and is not a link that this class made
   */
  List<Path> install(Path archive) throws IOException, InterruptedException {
    requireOwnCommand();
    Path replaced = Files.exists(command()) ? command().toRealPath().getParent() : null;
    Path version = versions().resolve(LocalDateTime.now(ZoneId.systemDefault()).format(TIME));
    Files.createDirectories(version);
    BuildStep.run(
        version, "tar", "-xzf", archive.toAbsolutePath().toString(), "--strip-components=1");
    if (replaced != null && Files.isDirectory(replaced.resolve(PLUGINS))) {
      BuildStep.run(version, "cp", "-R", replaced.resolve(PLUGINS).toString(), ".");
    }
    Files.createDirectories(command().getParent());
    Path link = command().resolveSibling("ackmark.new");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(
        link, command().getParent().relativize(version.resolve(command().getFileName())));
    Files.move(link, command(), StandardCopyOption.ATOMIC_MOVE);
    SharedLinks shared = new SharedLinks(prefix);
    for (Path old : DirectoryTrees.entries(versions())) {
      shared.remove(old);
      if (!old.equals(version) && !old.toRealPath().equals(replaced)) {
        DirectoryTrees.delete(old);
      }
    }
    return shared.add(version);
  }

  /**
   * Deletes all that {@link #install} made.
   *
   * @throws UsageException if nothing is installed here
   */
  void remove() throws IOException {
    requireOwnCommand();
    if (!Files.exists(versions())) {
      throw new UsageException("ackmark is not installed in " + prefix);
    }
    Files.deleteIfExists(command());
    for (Path version : DirectoryTrees.entries(versions())) {
      new SharedLinks(prefix).remove(version);
    }
    DirectoryTrees.delete(versions());
  }

  private void requireOwnCommand() throws IOException {
    if (!Files.exists(command(), LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    boolean own =
        Files.isSymbolicLink(command())
            && command()
                .resolveSibling(Files.readSymbolicLink(command()))
                .normalize()
                .startsWith(versions());
    if (!own) {
      throw new UsageException(
          command() + " was not installed by ackmark; remove it, or choose another directory");
    }
  }
}
