package org.ackmark.bench.watch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.trace.Disk;
import org.ackmark.results.judge.watch.FileFamily.Kind;
import org.ackmark.results.store.json.Redactor;

/**
 * Groups traced files into families. A family is a set of files whose paths are identical apart
 * from numbers, such as the segments of a log. Once a directory or the whole trace has too many
 * families, further files are grouped more coarsely, for example by file extension.
 */
final class Families {
  static final int MAX_FAMILIES = 64;

  private static final int MAX_BY_NAME = 48;
  private static final int MAX_IN_FOLDER = 12;
  private static final int MAX_CACHED_PATHS = 4096;

  /** A path or a pattern; it is null for families whose members have no names. */
  private record Key(Kind kind, Disk disk, String path) {}

  private final Map<Key, Family> families = new LinkedHashMap<>();
  private final Map<String, Integer> inFolder = new HashMap<>();
  private final LruMap<String, Family> byPath = new LruMap<>(MAX_CACHED_PATHS, _ -> {});
  private final Redactor redactor;

  Families(Redactor redactor) {
    this.redactor = redactor;
  }

  /** Returns the family of a file or a directory; its path is empty if it is not known. */
  Family of(String path, boolean folder, Disk disk) {
    if (path.isEmpty()) {
      return family(new Key(Kind.UNNAMED, null, null));
    }
    Kind kind = folder ? Kind.FOLDERS : Kind.FILES;
    Family known = byPath.get(path);
    return known != null
        ? known
        : byPath.getOrCreate(path, _ -> sort(new Key(kind, disk, redactor.redact(path))));
  }

  /** Returns the family for the syncs of a whole file system, or of all if the disk is null. */
  Family ofFileSystem(Disk disk) {
    return limited(new Key(Kind.FILE_SYSTEMS, disk, null));
  }

  private Family sort(Key file) {
    String pattern = NamePattern.of(file.path());
    String folder = NamePattern.folder(pattern);
    Key key = new Key(file.kind(), file.disk(), pattern);
    if (!families.containsKey(key) && inFolder.getOrDefault(folder, 0) >= MAX_IN_FOLDER) {
      String above = pattern.substring(0, pattern.lastIndexOf('/') + 1);
      key = new Key(file.kind(), file.disk(), above + NamePattern.byExtension(pattern));
    }
    if (!families.containsKey(key)) {
      if (families.size() >= MAX_BY_NAME) {
        return limited(
            new Key(file.kind(), file.disk(), "/**/" + NamePattern.byExtension(pattern)));
      }
      inFolder.merge(folder, 1, Integer::sum);
    }
    Family family = family(key);
    family.add(file.path());
    return family;
  }

  private Family limited(Key key) {
    boolean full = families.size() >= MAX_FAMILIES && !families.containsKey(key);
    return family(full ? new Key(key.kind(), null, key.path() == null ? null : "/**/*") : key);
  }

  private Family family(Key key) {
    return families.computeIfAbsent(key, _ -> new Family(key.kind(), key.disk(), key.path()));
  }

  List<Family> all() {
    return new ArrayList<>(families.values());
  }
}
