package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.process.DirectoryTrees;

/**
 * The marker file that identifies an Ackmark work directory and lists the subdirectories that are
 * safe to delete. Each subdirectory is listed before it is created, so a crash never leaves an
 * unlisted subdirectory.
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
  private final List<String> folders; // guarded by this

  private Marker(Path directory, List<String> folders) {
    this.directory = directory;
    this.folders = new ArrayList<>(folders);
  }

  /** Returns the marker of a directory, and creates it if there is none. */
  static Marker open(Path directory) throws IOException {
    Marker marker = new Marker(directory, folders(directory));
    if (!Files.exists(directory.resolve(NAME))) {
      Files.writeString(directory.resolve(NAME), HEAD);
    }
    return marker;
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
    Files.writeString(directory.resolve(NAME), FOLDER + name + "\n", StandardOpenOption.APPEND);
    folders.add(name);
    DirectoryTrees.delete(directory.resolve(name));
    return Files.createDirectory(directory.resolve(name));
  }

  /** Deletes the listed directories, and empties the list. */
  synchronized void deleteFolders() throws IOException {
    for (String name : folders) {
      DirectoryTrees.delete(directory.resolve(name));
    }
    folders.clear();
    Files.writeString(directory.resolve(NAME), HEAD);
  }
}
