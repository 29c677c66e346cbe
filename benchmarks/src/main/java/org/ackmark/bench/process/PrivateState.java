package org.ackmark.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.PlainJson;

/**
 * Keeps the commands that {@code --replay} and {@code --resume} need, where only their owner can
 * read them. That is outside the results, because people upload and archive those.
 *
 * @param places the directories to try, in order. One that belongs to another user is skipped, as
 *     is the home directory that {@code sudo -E} passes on
 */
public record PrivateState(List<Path> places) {
  /** Returns the state of the user of this process. */
  public static PrivateState ofUser() {
    return new PrivateState(
        Stream.of(
                Path.of(System.getenv().getOrDefault("XDG_STATE_HOME", ""), "ackmark"),
                Path.of(System.getenv().getOrDefault("HOME", ""), ".local/state/ackmark"),
                Path.of(System.getProperty("user.home"), ".local/state/ackmark"),
                Path.of(
                    System.getProperty("java.io.tmpdir"),
                    "ackmark-state-" + System.getProperty("user.name")))
            .filter(Path::isAbsolute)
            .toList());
  }

  /**
   * Stores a value as JSON. Durable on return, unless no place can be written: whoever needs the
   * value must be able to ask the user for it.
   */
  public void keep(String key, Object value) {
    for (Path place : places) {
      try {
        if (mayCreate(place)) {
          Files.createDirectories(
              place,
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        if (isOwn(place)) {
          DurableFile.replace(
              createFile(file(place, key)), PlainJson.MAPPER.writeValueAsBytes(value));
          return;
        }
      } catch (IOException | ResultsException _) {
        // read-only or full: the next place may do
      }
    }
  }

  /** Returns a kept value; empty if this user has none, or it is damaged. */
  public <T> Optional<T> read(String key, Class<T> type) {
    for (Path place : places) {
      try {
        if (isOwn(place)) {
          return Optional.of(PlainJson.read(Files.readAllBytes(file(place, key)), type));
        }
      } catch (IOException _) {
        // the next place may have it
      }
    }
    return Optional.empty();
  }

  /** Deletes a value, if there is one. */
  public void forget(String key) throws IOException {
    for (Path place : places) {
      if (isOwn(place)) {
        Files.deleteIfExists(file(place, key));
      }
    }
  }

  /** Replaces a file by an empty one that only its owner can read, and returns it. */
  public static Path createFile(Path file) throws IOException {
    Files.deleteIfExists(file);
    return Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  /** The key comes from a file that anybody may have written, so it must not become a path. */
  private static Path file(Path place, String key) {
    return place.resolve(Fingerprint.hash(key) + ".json");
  }

  /** Root must leave no directory of its own in a user's home. Anybody may create one in /tmp. */
  private static boolean mayCreate(Path place) throws IOException {
    Path there = place;
    while (!Files.exists(there)) {
      there = there.getParent();
    }
    return hasThisOwner(there) || (int) Files.getAttribute(there, "unix:uid") == 0;
  }

  private static boolean isOwn(Path place) throws IOException {
    return Files.isDirectory(place, LinkOption.NOFOLLOW_LINKS) && hasThisOwner(place);
  }

  private static boolean hasThisOwner(Path path) throws IOException {
    return Files.getOwner(path).equals(Files.getOwner(Path.of("/proc/self")));
  }
}
