package org.ackmark.wal.sim;

/**
 * A directory entry on the simulated disk. A rename moves the entry, and each hard link adds
 * another entry for the same inode.
 */
final class Link {
  private final Inode inode;
  private volatile Place place; // the latest; for messages and counts; null for the top directory

  Link(Inode inode) {
    this.inode = inode;
  }

  Inode inode() {
    return inode;
  }

  boolean isDirectory() {
    return inode.isDirectory();
  }

  Place place() {
    return place;
  }

  void place(Place newPlace) {
    place = newPlace;
  }

  /** Returns the path from the root directory, whose own is {@code "."}. */
  String name() {
    Place now = place;
    return now == null ? "." : now.path();
  }
}
