package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads and sets file attributes by name, such as {@code "size"} or {@code
 * "posix:permissions,owner"}.
 */
final class NamedAttributes {
  private static final Map<String, Function<DiskAttributes, Object>> BASIC =
      Map.of(
          "lastModifiedTime", DiskAttributes::lastModifiedTime,
          "lastAccessTime", DiskAttributes::lastAccessTime,
          "creationTime", DiskAttributes::creationTime,
          "size", DiskAttributes::size,
          "isRegularFile", DiskAttributes::isRegularFile,
          "isDirectory", DiskAttributes::isDirectory,
          "isSymbolicLink", DiskAttributes::isSymbolicLink,
          "isOther", DiskAttributes::isOther,
          "fileKey", DiskAttributes::fileKey);

  private final DiskAttributeView view;
  private final String names;
  private final Map<String, Function<DiskAttributes, Object>> known = new TreeMap<>();

  NamedAttributes(DiskPath path, String text, boolean follow) {
    int colon = text.indexOf(':');
    view = new DiskAttributeView(colon < 0 ? "basic" : text.substring(0, colon), path, follow);
    names = text.substring(colon + 1);
    if (!DiskAttributeView.NAMES.containsValue(view.name())) {
      throw new UnsupportedOperationException(
          "attributes=" + text + ": only the basic, owner and posix views are supported");
    }
    if (!view.name().equals("owner")) {
      known.putAll(BASIC);
    }
    if (!view.name().equals("basic")) {
      known.put("owner", DiskAttributes::owner);
    }
    if (view.name().equals("posix")) {
      known.put("group", DiskAttributes::group);
      known.put("permissions", DiskAttributes::permissions);
    }
  }

  /** Returns the permissions that the attributes of a new file ask for, or else the usual ones. */
  static Set<PosixFilePermission> initialPermissions(
      Set<PosixFilePermission> usual, FileAttribute<?>... attributes) {
    Set<PosixFilePermission> permissions = usual;
    for (FileAttribute<?> attribute : attributes) {
      if (!Set.of("posix:permissions", "unix:permissions").contains(attribute.name())) {
        throw new UnsupportedOperationException(
            "attribute=%s can't be set at creation: only posix:permissions can"
                .formatted(attribute.name()));
      }
      permissions = DiskAttributeView.permissionsOf(attribute.value());
    }
    return permissions;
  }

  Map<String, Object> read() throws IOException {
    Set<String> wanted = new HashSet<>(List.of(names.split(",", -1)));
    if (wanted.remove("*")) {
      wanted.addAll(known.keySet());
    }
    if (!known.keySet().containsAll(wanted)) {
      throw new IllegalArgumentException(
          "attributes=" + names + ": unknown attribute; supported: " + known.keySet());
    }
    DiskAttributes all = view.readAttributes();
    Map<String, Object> values = new TreeMap<>();
    wanted.forEach(name -> values.put(name, known.get(name).apply(all)));
    return values;
  }

  void set(Object value) throws IOException {
    switch (known.containsKey(names) ? names : "") {
      case "lastModifiedTime" -> view.setTimes((FileTime) value, null, null);
      case "lastAccessTime" -> view.setTimes(null, (FileTime) value, null);
      case "creationTime" -> view.setTimes(null, null, (FileTime) value);
      case "permissions" -> view.setPermissions(DiskAttributeView.permissionsOf(value));
      case "owner" -> view.setOwner((UserPrincipal) value);
      case "group" -> view.setGroup((GroupPrincipal) value);
      default ->
          throw new IllegalArgumentException(
              "attribute=%s:%s can't be set".formatted(view.name(), names));
    }
  }
}
