package org.ackmark.bench.analysis;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.export.ExportFile;
import org.ackmark.results.show.export.Format;
import org.ackmark.results.show.report.Printout;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * Where exported runs are written.
 *
 * @param out a file or a directory; null for standard output
 */
record ExportTarget(List<Path> runs, Format to, Path out, Terminal terminal) {
  /** Writes the whole results of the runs, in a format that {@link Format#prints}. */
  ExitCode print(boolean verbose) {
    boolean folder = writesFolder();
    List<Printout> results = runs.stream().map(run -> Printout.read(run, verbose)).toList();
    if (to == Format.CSV) {
      results.forEach(run ->
          run.warnings().forEach(it -> terminal.note(Wrapping.oneLine(run.name() + ": " + it))));
    }
    write(List.of(to.print(results, out == null ? terminal.style() : TableStyle.plain())), folder);
    return terminal.damaged(results.stream().flatMap(it -> it.damage().stream()).toList());
  }

  /** Returns whether {@code --out} is a directory. Fails if the format can't be written there. */
  boolean writesFolder() {
    boolean severalFiles = to == Format.GHA;
    if (severalFiles && out == null) {
      throw new UsageException("--format gha writes two files; specify a directory with --out");
    }
    if (severalFiles && Files.exists(out) && !Files.isDirectory(out)) {
      throw new UsageException(
          "--out " + out + " is not a directory; --format gha writes two files");
    }
    boolean folder = out != null && (severalFiles || Files.isDirectory(out));
    if (out != null && !folder && ownFile(out)) {
      throw new UsageException(
          "--out " + out + " belongs to a stored run and must not be overwritten");
    }
    return folder;
  }

  private static boolean ownFile(Path file) {
    return Files.exists(file)
        && Stream.of(RunDirectory.RUN, WatchResult.FILE, "systems.md")
            .anyMatch(name -> Files.exists(file.resolveSibling(name)));
  }

  /**
   * Writes the documents, and replaces existing files. Deletes the old file of a document without
   * content.
   */
  void write(List<ExportFile> documents, boolean folder) {
    if (out == null) {
      documents.forEach(document -> terminal.out().print(document.text()));
      return;
    }
    for (ExportFile document : documents) {
      requireNoInput(folder ? out.resolve(document.name()) : out);
    }
    for (ExportFile document : documents) {
      Path file = folder ? out.resolve(document.name()) : out;
      if (document.lacking().isEmpty()) {
        createFolder(folder);
        DurableFile.replace(file, document.text());
        terminal.err().println("Written: " + file);
      } else {
        remove(file);
        terminal.note("not written: " + file + ", because " + document.lacking() + ".");
      }
    }
  }

  private void requireNoInput(Path file) {
    try {
      for (Path run : runs) {
        if (Files.exists(file) && Files.isSameFile(file, run)) {
          throw new UsageException(file + " is being exported; choose another --out");
        }
      }
    } catch (IOException e) {
      throw ResultsException.unwritable(file, e);
    }
  }

  private static void remove(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw ResultsException.unwritable(file, e);
    }
  }

  private void createFolder(boolean wanted) {
    try {
      if (wanted) {
        Files.createDirectories(out);
      }
    } catch (FileAlreadyExistsException e) {
      throw new ResultsException(out, 0, "not a directory", e);
    } catch (IOException e) {
      throw ResultsException.unwritable(out, e);
    }
  }
}
