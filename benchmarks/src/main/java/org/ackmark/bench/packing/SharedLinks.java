package org.ackmark.bench.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * Manages the symbolic links from an installation prefix's {@code share} directory to Ackmark's
 * shell completion files and man pages. Files that Ackmark did not install are never replaced or
 * deleted.
 */
record SharedLinks(Path prefix) {
  private static final String SHARE = "share";

  /** Links to the files of a version. Returns the places that other files already have. */
  List<Path> add(Path version) throws IOException {
    List<Path> taken = new ArrayList<>();
    for (Path file : files(version)) {
      Path link = prefix.resolve(version.relativize(file));
      if (leadsToADeletedVersion(link, version.getParent())) {
        Files.delete(link);
      }
      if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
        taken.add(link);
      } else {
        // A directory such as share/man may itself be a link.
        Path folder = Files.createDirectories(link.getParent()).toRealPath();
        Files.createSymbolicLink(link, folder.relativize(file.toRealPath()));
      }
    }
    return taken;
  }

  private static boolean leadsToADeletedVersion(Path link, Path versions) throws IOException {
    if (!Files.isSymbolicLink(link) || Files.exists(link)) {
      return false;
    }
    Path target = link.getParent().toRealPath().resolve(Files.readSymbolicLink(link));
    return target.normalize().startsWith(versions.toRealPath());
  }

  /** Deletes the links that lead to the files of a version. */
  void remove(Path version) throws IOException {
    for (Path file : files(version)) {
      Path link = prefix.resolve(version.relativize(file));
      if (Files.isSymbolicLink(link) && Files.exists(link) && Files.isSameFile(link, file)) {
        Files.delete(link);
      }
    }
  }

  private static List<Path> files(Path version) throws IOException {
    if (!Files.isDirectory(version.resolve(SHARE))) {
      return List.of(); // released archives have none
    }
    return DirectoryTrees.files(version.resolve(SHARE));
  }
}
