package org.ackmark.bench.trace;

/**
 * The system call tracer's model of a directory entry, like the kernel's dentry. An open file
 * refers to its entry, so its path stays correct when the file or a parent directory is renamed.
 * Not thread-safe.
 */
final class Name {
  /** Its place; null for the root, the standard output and an unnamed file. */
  Place place;

  /** The name for people, which may have characters that events don't show. */
  String text;

  /** Whether an event showed only the beginning of its path. */
  boolean cut;

  /** Whether it is known to exist, or to have existed. */
  boolean known;

  Inode inode;

  /** Its path as {@link NameTree#path} last found it, and the number of moves until then. */
  String lastPath;

  long lastMoves = -1;

  /** A directory, and a name in it as events show it. */
  record Place(Name folder, String shown) {}

  Name(Place place, String text, Inode inode) {
    this.place = place;
    this.text = text;
    this.inode = inode;
  }

  /** Returns its directory; the root is its own. */
  Name folder() {
    return place == null ? this : place.folder();
  }

  boolean isWithin(Name other) {
    Name name = this;
    while (!name.equals(other) && name.place != null) {
      name = name.folder();
    }
    return name.equals(other);
  }

  String path() {
    if (place == null) {
      return text;
    }
    StringBuilder path = new StringBuilder();
    for (Name name = this; name.place != null; name = name.folder()) {
      path.insert(0, name.text).insert(0, '/');
    }
    return path.toString();
  }
}
