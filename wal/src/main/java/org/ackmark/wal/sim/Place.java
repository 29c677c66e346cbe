package org.ackmark.wal.sim;

import java.util.function.UnaryOperator;

/** Identifies a directory entry on the simulated disk by parent directory and file name. */
record Place(Link directory, String name) implements Comparable<Place> {
  String path() {
    return directory.place() == null ? name : directory.name() + "/" + name;
  }

  Place of(UnaryOperator<Link> twins) {
    return new Place(twins.apply(directory), name);
  }

  @Override
  public int compareTo(Place other) {
    int byDirectory = Long.compare(directory.inode().id(), other.directory.inode().id());
    return byDirectory == 0 ? name.compareTo(other.name) : byDirectory;
  }
}
