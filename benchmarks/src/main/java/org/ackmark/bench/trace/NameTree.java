package org.ackmark.bench.trace;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.Set;
import org.ackmark.bench.trace.Name.Place;

/**
 * An in-memory directory tree of the paths that traced programs have used. Paths in trace events
 * are resolved against this tree, because the real file system may have changed by the time an
 * event is read. An optional {@link Examiner} looks up a name in the real file system, but only
 * when the name first appears. Not thread-safe.
 */
final class NameTree {
  /** The number of names that take about 50 MiB. */
  static final int MAX_NAMES = 200_000;

  private static final int MAX_VACATED = 1024;
  private static final int MAX_LINKS = 40; // in one path, as in the kernel

  /** Looks at the real file of a name. */
  interface Examiner {
    /** Fills in the inode's metadata, and returns whether the file exists. */
    boolean examine(Name name);
  }

  private final int maxNames;
  private final Examiner examiner; // null if there is none
  // ordered by last use
  private final SequencedMap<Place, Name> names = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<Place> vacated = new LinkedHashSet<>(); // oldest first; only with an examiner
  private final Name root = new Name(null, "/", new Inode(1));
  private final Name output = new Name(null, "", new Inode(0));
  private long lastNumber = 1;
  private long forgotten;
  private long moves;
  private boolean wholePaths;
  private int linksLeft; // in the current lookup

  /** Creates a tree that evicts the least recently used names beyond {@code maxNames}. */
  NameTree(int maxNames) {
    this(maxNames, null);
  }

  /** Creates a tree for a program whose files were not listed beforehand. */
  NameTree(int maxNames, Examiner examiner) {
    this.maxNames = maxNames;
    this.examiner = examiner;
    root.inode.folder = true;
    root.known = true;
    output.known = true;
    if (examiner != null) {
      examiner.examine(root);
    }
  }

  /** Returns a tree for events whose paths come from {@link PausedPaths}. */
  static NameTree ofWholePaths(int maxNames) {
    NameTree tree = new NameTree(maxNames);
    tree.wholePaths = true;
    return tree;
  }

  /** Returns a path as the events for this tree show it. */
  String shown(String path) {
    return wholePaths ? KernelPaths.whole(path) : KernelPaths.shown(path);
  }

  Name root() {
    return root;
  }

  /** Returns the path of a name, which is built again only after a move. */
  String path(Name name) {
    if (name.lastMoves != moves) {
      name.lastPath = name.path();
      name.lastMoves = moves;
    }
    return name.lastPath;
  }

  /** Returns the stand-in for the standard output that the traced program was given. */
  Name output() {
    return output;
  }

  /**
   * Returns a new file whose name can't be found out, and whose path is empty. Returns null without
   * an examiner: all files that matter were listed then, so this is none of them.
   */
  Name unnamed() {
    if (examiner == null) {
      return null;
    }
    Name name = new Name(null, "", new Inode(++lastNumber));
    name.known = true;
    return name;
  }

  /** Returns a new file of memfd_create(2); null without an examiner. */
  Name inMemory() {
    Name name = unnamed();
    if (name != null) {
      name.text = "/memfd";
      name.inode.disk = Disk.MEMFD;
    }
    return name;
  }

  /** Returns how many files were forgotten after a call on them, and may get a second number. */
  long forgotten() {
    return forgotten;
  }

  /**
   * Returns the name at a path as an event shows it. Changes nothing, because the call may fail: a
   * name that is not {@link Name#known} is not yet part of the tree.
   *
   * @param follow whether to follow a symbolic link at the end of the path
   */
  Name lookUp(Name start, String path, boolean follow) {
    linksLeft = MAX_LINKS;
    return walk(start, path, follow);
  }

  private Name walk(Name start, String path, boolean follow) {
    Name name = path.startsWith("/") ? root : start;
    String[] parts = path.split("/", -1);
    for (int i = 0; i < parts.length; i++) {
      boolean last = i == parts.length - 1;
      if (last && KernelPaths.isCut(path)) {
        Name cut = unknown(new Place(name, parts[i]));
        cut.cut = true;
        return cut;
      } else if (parts[i].equals("..")) {
        name = name.folder();
      } else if (!parts[i].isEmpty() && !parts[i].equals(".")) {
        name = child(name, parts[i]);
        if (name.inode.target != null && (follow || !last) && linksLeft-- > 0) {
          name = walk(name.folder(), name.inode.target, true);
        }
      }
    }
    return name;
  }

  /** Notes that the directories above a place exist, and returns the place in the tree. */
  private Place settled(Place place) {
    Name folder = place.folder();
    if (!folder.known) { // another lookup may have added it since
      folder = keep(names.getOrDefault(settled(folder.place), folder));
    }
    folder.inode.folder = true;
    return new Place(folder, place.shown());
  }

  /** Returns the name in a directory, without following a symbolic link. */
  Name child(Name folder, String shown) {
    return child(folder, shown, null);
  }

  /** Returns the name in a directory whose whole text is known; null stands for what is shown. */
  Name child(Name folder, String shown, String text) {
    Place place = new Place(folder, shown);
    Name name = names.get(place);
    if (name != null) {
      return name;
    }
    Name fresh = unknown(place);
    fresh.text = text == null ? fresh.text : text;
    // By now the examiner may find the next file of that name, and take a new one for an old one.
    boolean exists = examiner != null && !vacated.contains(place) && examiner.examine(fresh);
    return exists ? keep(fresh) : fresh;
  }

  /** Returns a name of a new file, which is not yet part of the tree. */
  Name unknown(Place place) {
    Inode inode = new Inode(++lastNumber);
    inode.disk = place.folder().inode.disk;
    inode.special = place.folder().inode.special;
    return new Name(place, KernelPaths.text(place.shown()), inode);
  }

  /** Returns whether it is known that no file has this name. */
  boolean isAbsent(Name name) {
    return !name.known
        && !name.cut
        && (name.folder().inode.complete || vacated.contains(name.place));
  }

  /** Notes that a name exists, and returns it. */
  Name keep(Name name) {
    if (!name.known) {
      put(name);
    }
    return name;
  }

  /** Returns a name of a new file in the place of this one, which open files may still have. */
  Name create(Name name) {
    return keep(name.known && name.place != null ? unknown(name.place) : name);
  }

  /** Notes that a name no longer leads to its file. Another file may have taken its place. */
  void detach(Name name) {
    names.remove(name.place, name);
  }

  void remove(Name name) {
    names.remove(name.place, name);
    if (examiner != null
        && name.place != null
        && vacated.add(name.place)
        && vacated.size() > MAX_VACATED) {
      vacated.remove(vacated.iterator().next());
    }
  }

  /** Moves a name to the place of another, which is removed. */
  void move(Name name, Name target) {
    moves++;
    remove(name);
    // The kernel refuses a move into itself, but after lost events the tree may be wrong.
    if (name.place != null
        && target.place != null
        && !settled(target.place).folder().isWithin(name)) {
      name.place = target.place;
      name.text = target.text;
      name.cut = target.cut;
      put(name);
    }
  }

  void exchange(Name first, Name second) {
    Name former = new Name(first.place, first.text, first.inode);
    former.cut = first.cut;
    move(first, second);
    move(second, former);
  }

  private void put(Name name) {
    name.place = settled(name.place);
    name.known = true;
    if (name.cut) { // other names may begin in the same way
      name.folder().inode.complete = false;
      return;
    }
    names.put(name.place, name);
    vacated.remove(name.place);
    if (names.size() > maxNames) {
      Name oldest = names.pollFirstEntry().getValue();
      oldest.folder().inode.complete = false;
      forgotten += oldest.inode.reported ? 1 : 0;
    }
  }
}
