package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.store.DurableFile;

/**
 * The marker file that identifies an Ackmark work directory and lists the subdirectories that are
 * safe to delete. The list is synced before a subdirectory is created, so neither a kill nor a
 * power loss leaves an unlisted one.
 */
final class Marker {
  static final String NAME = ".ackmark";

  private static final String HEAD =
      """
      This directory belongs to ackmark, which measures the disk here.
      The directories listed below are deleted by the next run.
      """;
  private static final String FOLDER = "folder ";
  private static final Pattern FOLDER_NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*");

  private final Path directory;
  private final Set<String> folders; // guarded by this

  /** Reads the marker of a directory. If there is none, the first change creates it. */
  Marker(Path directory) {
    this.directory = directory;
    this.folders = new LinkedHashSet<>(folders(directory));
  }

  /** Returns the directories that a directory's marker lists; none without a marker. */
  static List<String> folders(Path directory) {
    return KernelFiles.lines(directory.resolve(NAME)).stream()
        .filter(line -> line.startsWith(FOLDER))
        .map(line -> line.substring(FOLDER.length()))
        .filter(name -> FOLDER_NAME.matcher(name).matches())
        .toList();
  }

  /** Lists a directory, then creates it empty. */
  synchronized Path makeFolder(String name) throws IOException {
    if (!FOLDER_NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("name=" + name + ", must match " + FOLDER_NAME);
    }
    folders.add(name);
    store();
    DirectoryTrees.delete(directory.resolve(name));
    return Files.createDirectory(directory.resolve(name));
  }

  /** Deletes the listed directories, and empties the list. */
  synchronized void deleteFolders() throws IOException {
    for (String name : folders) {
      DirectoryTrees.delete(directory.resolve(name));
    }
    folders.clear();
    store();
  }

  private void store() {
    String list = folders.stream().map(name -> FOLDER + name + "\n").collect(Collectors.joining());
    DurableFile.replace(directory.resolve(NAME), HEAD + list);
  }
}
