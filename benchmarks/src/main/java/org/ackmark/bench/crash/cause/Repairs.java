package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.io.function.IOFunction;

/**
 * Tests a possible cause by experiment: copies files from another state of the run into the failing
 * state, and lets the program recover. Not thread-safe.
 */
record Repairs(CallModel model, Crash crash) {
  private static final long MAX_BYTES = 80 << 20; // of the copies, which are held in memory

  /** Returns whether the state passes once a torn overwrite is lost as a whole. */
  boolean passesWithout(Change write) throws IOException {
    byte[] old = read(crash.at(write.startNs()), Set.of(write.name())).get(write.name());
    IOFunction<Path, Boolean> undone =
        directory -> {
          Path path = directory.resolve(write.name());
          if (!ReadFiles.staysInside(directory, write.name()) || !Files.isRegularFile(path)) {
            return false;
          }
          try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(write.offset());
            file.write(old, (int) write.offset(), (int) write.call().length());
          }
          return crash.passes(directory);
        };
    return old != null && old.length >= write.end() && crash.mount(undone).orElse(false);
  }

  /**
   * Returns the fewest groups of findings whose files, taken from {@code donor}, make the state
   * pass; none if all together do not. The last groups are left out first.
   */
  List<List<Finding>> needed(List<List<Finding>> groups, Crash donor) throws IOException {
    Map<String, byte[]> copies = read(donor, names(groups));
    List<List<Finding>> needed = passesWith(names(groups), copies) ? groups : List.of();
    for (List<Finding> group : groups.reversed()) {
      List<List<Finding>> rest = needed.stream().filter(other -> !other.equals(group)).toList();
      if (!rest.isEmpty() && passesWith(names(rest), copies)) {
        needed = rest;
      }
    }
    return needed;
  }

  /** Returns whether the state passes with one file taken from {@code donor}. */
  boolean mends(long file, Crash donor) throws IOException {
    Set<String> names =
        model.namesOf(file).stream().filter(Names::isInside).collect(Collectors.toSet());
    return passesWith(names, read(donor, names));
  }

  private Set<String> names(List<List<Finding>> groups) {
    return groups.stream()
        .flatMap(List::stream)
        .flatMap(Finding::damaged)
        .flatMap(call -> model.namesOf(call.file()).stream())
        .filter(Names::isInside)
        .collect(Collectors.toSet());
  }

  /** Maps a name that the state lacks to null, and leaves out what can't be copied. */
  private static Map<String, byte[]> read(Crash donor, Set<String> names) throws IOException {
    return donor
        .mount(directory -> {
          Map<String, byte[]> copies = new HashMap<>();
          long leftBytes = MAX_BYTES;
          for (String name : names) {
            Path file = directory.resolve(name);
            if (Files.notExists(file)) {
              copies.put(name, null);
            } else if (ReadFiles.staysInside(directory, name)
                && Files.isRegularFile(file)
                && Files.size(file) <= leftBytes) {
              leftBytes -= Files.size(file);
              copies.put(name, Files.readAllBytes(file));
            }
          }
          return copies;
        })
        .orElse(Map.of());
  }

  private boolean passesWith(Set<String> names, Map<String, byte[]> copies) throws IOException {
    return crash
        .mount(directory -> {
          for (String name : names) {
            Path file = directory.resolve(name);
            if (copies.containsKey(name) && ReadFiles.staysInside(directory, name)) {
              try {
                if (copies.get(name) == null) {
                  Files.deleteIfExists(file);
                } else {
                  Files.createDirectories(file.getParent());
                  Files.write(file, copies.get(name));
                }
              } catch (IOException damagedOrFull) {
                return false;
              }
            }
          }
          return crash.passes(directory);
        })
        .orElse(false);
  }
}
