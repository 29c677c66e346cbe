package org.ackmark.powerloss;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A path on the simulated file system, with Linux syntax. The empty path has one empty name
 * element.
 *
 * <p>A simulated power loss creates a copy of the file system. Some libraries track their open
 * files in a static set of paths. That set survives the simulated power loss, because the JVM keeps
 * running, so the library would consider the copied files already open. To make the paths differ,
 * {@code toRealPath} on the copy adds a unique prefix that does not change the path's meaning, as
 * in {@code /power-loss-7/../index}. This prefix, called the detour, is inherited by derived paths
 * and appears only in a path's string form.
 */
final class DiskPath implements Path {
  private static final Pattern DETOUR = Pattern.compile("/power-loss-\\d+/\\.\\.(?=/|$)");
  private static final AtomicLong DETOURS = new AtomicLong();

  private final PowerLossFileSystem fileSystem;
  private final boolean absolute;
  private final List<String> names;
  private final String detour;

  private DiskPath(
      PowerLossFileSystem fileSystem, boolean absolute, List<String> names, String detour) {
    this.fileSystem = fileSystem;
    this.absolute = absolute;
    this.names = names.isEmpty() && !absolute ? List.of("") : names;
    this.detour = absolute ? detour : "";
  }

  static DiskPath parse(PowerLossFileSystem fileSystem, String text) {
    if (text.indexOf('\0') >= 0) {
      throw new InvalidPathException(text.replace('\0', '?'), "Path contains a NUL character");
    }
    if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
      throw new InvalidPathException(text, "Path contains an unpaired surrogate");
    }
    Matcher matcher = DETOUR.matcher(text);
    String detour = matcher.lookingAt() ? matcher.group() : "";
    return new DiskPath(
        fileSystem, text.startsWith("/"), split(text.substring(detour.length())), detour);
  }

  static List<String> split(String text) {
    return Arrays.stream(text.split("/")).filter(name -> !name.isEmpty()).toList();
  }

  /** Returns a detour that no other file system in this JVM has. */
  static String newDetour() {
    return "/power-loss-" + DETOURS.incrementAndGet() + "/..";
  }

  private DiskPath with(boolean nowAbsolute, List<String> others) {
    return new DiskPath(fileSystem, nowAbsolute, others, detour);
  }

  /** Returns the text without a detour. */
  String plainText() {
    return (absolute ? "/" : "") + String.join("/", names);
  }

  @Override
  public PowerLossFileSystem getFileSystem() {
    return fileSystem;
  }

  @Override
  public boolean isAbsolute() {
    return absolute;
  }

  @Override
  public DiskPath getRoot() {
    return absolute ? with(true, List.of()) : null;
  }

  @Override
  public DiskPath getFileName() {
    return names.isEmpty() ? null : with(false, List.of(names.getLast()));
  }

  @Override
  public DiskPath getParent() {
    return names.size() < (absolute ? 1 : 2)
        ? null
        : with(absolute, names.subList(0, names.size() - 1));
  }

  @Override
  public int getNameCount() {
    return names.size();
  }

  @Override
  public DiskPath getName(int index) {
    return subpath(index, index + 1);
  }

  @Override
  public DiskPath subpath(int beginIndex, int endIndex) {
    if (beginIndex < 0 || endIndex > names.size() || beginIndex >= endIndex) {
      throw new IllegalArgumentException(
          "path=%s beginIndex=%s endIndex=%s".formatted(this, beginIndex, endIndex));
    }
    return with(false, names.subList(beginIndex, endIndex));
  }

  @Override
  public boolean startsWith(Path other) {
    return other instanceof DiskPath path
        && path.fileSystem == fileSystem
        && path.absolute == absolute
        && path.names.size() <= names.size()
        && names.subList(0, path.names.size()).equals(path.names);
  }

  @Override
  public boolean endsWith(Path other) {
    if (other.isAbsolute()) {
      return equals(other);
    }
    return other instanceof DiskPath path
        && path.fileSystem == fileSystem
        && path.names.size() <= names.size()
        && names.subList(names.size() - path.names.size(), names.size()).equals(path.names);
  }

  @Override
  public DiskPath normalize() {
    List<String> kept = new ArrayList<>();
    for (String name : names) {
      boolean up = name.equals("..");
      if (up && !kept.isEmpty() && !kept.getLast().equals("..")) {
        kept.removeLast();
      } else if (!name.equals(".") && !(up && absolute)) {
        kept.add(name);
      }
    }
    return with(absolute, kept);
  }

  @Override
  public DiskPath resolve(Path other) {
    DiskPath path = fileSystem.own(other);
    if (path.absolute || isEmpty()) {
      return path;
    }
    List<String> all = new ArrayList<>(names);
    all.addAll(path.isEmpty() ? List.of() : path.names);
    return with(absolute, all);
  }

  private boolean isEmpty() {
    return !absolute && names.equals(List.of(""));
  }

  @Override
  public DiskPath relativize(Path other) {
    DiskPath to = fileSystem.own(other).normalize();
    DiskPath from = normalize();
    if (to.absolute != absolute) {
      throw new IllegalArgumentException(
          "path=%s other=%s: both paths must be absolute, or both relative".formatted(this, other));
    }
    if (isEmpty()) {
      return fileSystem.own(other);
    }
    List<String> up = from.isEmpty() ? List.of() : from.names;
    List<String> down = to.isEmpty() ? List.of() : to.names;
    int common = 0;
    while (common < Math.min(up.size(), down.size()) && up.get(common).equals(down.get(common))) {
      common++;
    }
    up = up.subList(common, up.size());
    if (up.contains("..")) {
      throw new IllegalArgumentException(
          "path=%s other=%s: can't compute a relative path from a path that contains '..'"
              .formatted(this, other));
    }
    List<String> way = new ArrayList<>(Collections.nCopies(up.size(), ".."));
    way.addAll(down.subList(common, down.size()));
    return with(false, way);
  }

  @Override
  public DiskPath toAbsolutePath() {
    return absolute ? this : with(true, List.of()).resolve(this);
  }

  @Override
  public DiskPath toRealPath(LinkOption... options) throws IOException {
    List<String> real =
        fileSystem.call(
            disk -> PathLookup.follows(options) ? PathLookup.realNames(this) : withoutDots());
    return new DiskPath(fileSystem, true, real, fileSystem.detour());
  }

  /** Leaves out the dots that the JDK leaves out: {@code ".."} stays after a symbolic link. */
  private List<String> withoutDots() throws IOException {
    List<String> kept = new ArrayList<>();
    for (String name : toAbsolutePath().names) {
      if (name.equals("..")
          && !PathLookup.locate(with(true, kept), false).existing().isSymbolicLink()
          && (kept.isEmpty() || !kept.getLast().equals(".."))) {
        kept = new ArrayList<>(kept.subList(0, Math.max(0, kept.size() - 1)));
      } else if (!name.equals(".")) {
        kept.add(name);
      }
    }
    PathLookup.locate(with(true, kept), false).existing();
    return kept;
  }

  @Override
  public URI toUri() {
    try {
      return new URI(PowerLossFileSystem.SCHEME, null, toAbsolutePath().toString(), null);
    } catch (URISyntaxException e) {
      throw new IllegalStateException("path=" + this, e);
    }
  }

  @Override
  public File toFile() {
    throw new UnsupportedOperationException(
        "path=%s can't be converted to a java.io.File, which would bypass the power loss simulation; make the code under test take a Path and use java.nio.file.Files"
            .formatted(this));
  }

  @Override
  public WatchKey register(
      WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
    throw new UnsupportedOperationException(
        "path=" + this + ": PowerLossFileSystem does not support WatchService");
  }

  @Override
  public int compareTo(Path other) {
    return Arrays.compareUnsigned(
        plainText().getBytes(UTF_8), ((DiskPath) other).plainText().getBytes(UTF_8));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DiskPath path
        && path.fileSystem == fileSystem
        && path.absolute == absolute
        && path.names.equals(names);
  }

  @Override
  public int hashCode() {
    return names.hashCode();
  }

  @Override
  public String toString() {
    return detour + plainText();
  }
}
