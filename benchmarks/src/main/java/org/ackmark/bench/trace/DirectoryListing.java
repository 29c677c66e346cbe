package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A snapshot of the file names and sizes in a directory tree, taken before system call tracing
 * starts. The tracer uses the snapshot to detect whether an open created a file, to compute append
 * offsets, and to resolve links. Immutable.
 *
 * @param entries each directory precedes its content
 */
public record DirectoryListing(List<Entry> entries, boolean complete) {
  private static final int MAX_ENTRIES = NameTree.MAX_NAMES / 2;

  /**
   * A file, a directory or a symbolic link.
   *
   * @param path relative to the listed directory
   * @param target null unless it is a symbolic link
   */
  record Entry(Path path, BasicFileAttributes attributes, String target) {}

  /** Lists a directory and all below it, or the beginning of a huge one. Opens no file. */
  public static DirectoryListing of(Path folder) throws IOException {
    Path real = folder.toRealPath();
    List<Entry> entries = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(real)) {
      for (Path path : paths.skip(1).limit(MAX_ENTRIES).toList()) {
        BasicFileAttributes attributes =
            Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        String target =
            attributes.isSymbolicLink() ? Files.readSymbolicLink(path).toString() : null;
        entries.add(new Entry(real.relativize(path), attributes, target));
      }
    }
    return new DirectoryListing(entries, entries.size() < MAX_ENTRIES);
  }

  /**
   * Adds the files to a tree as the content of a directory, which is not itself accessed: this
   * process may serve its device. Returns that directory.
   */
  Name addTo(NameTree tree, Path folder) throws IOException {
    Path absolute = folder.toAbsolutePath();
    for (Path above = absolute.getParent(); above != null; above = above.getParent()) {
      if (Files.isSymbolicLink(above)) { // programs may use either path
        Path link = above.getParent().toRealPath().resolve(above.getFileName());
        add(tree, tree.root(), link).inode.target = tree.shown(above.toRealPath().toString());
      }
    }
    Path real = absolute.getParent().toRealPath().resolve(absolute.getFileName()).normalize();
    Name top = add(tree, tree.root(), real);
    top.inode.folder = true;
    top.inode.complete = complete;
    Map<Object, Inode> inodes = new HashMap<>();
    for (Entry entry : entries) {
      Name name = add(tree, top, entry.path());
      name.inode = inodes.computeIfAbsent(entry.attributes().fileKey(), key -> name.inode);
      name.inode.folder = entry.attributes().isDirectory();
      name.inode.complete = complete;
      name.inode.sizeBytes = entry.attributes().size();
      name.inode.target = entry.target() == null ? null : tree.shown(entry.target());
    }
    return top;
  }

  /** Adds a path without symbolic links to a tree, with the characters that events don't show. */
  static Name add(NameTree tree, Name start, Path path) {
    Name name = start;
    for (Path part : path) {
      name = tree.keep(tree.child(name, tree.shown(part.toString()), part.toString()));
      name.text = part.toString();
    }
    return name;
  }
}
