package org.ackmark.results.store;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.ackmark.results.model.ResultsException;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.file.PathUtils;

/**
 * Reads benchmark runs from a tar or zip archive. The required result files and any nested archives
 * are extracted to a temporary directory, which {@link #close} deletes. Extraction uses generated
 * paths, never paths from the archive. Not thread-safe.
 */
public final class RunArchive implements AutoCloseable {
  private static final Set<String> WANTED =
      Set.of(
          "run.json",
          "environment.json",
          "crash.json",
          "replica-losses.json",
          "sustained.json",
          "tiebreak.json",
          RunDirectory.PROBE,
          RunDirectory.DOCTOR,
          RunDirectory.OBSERVATIONS);

  /** A run takes a few MiB, so an archive that unpacks to this size holds something else. */
  private static final long MAX_BYTES = 1L << 30;

  private final Path archive;
  private final Path unpacked;
  private final Map<String, Path> folders = new TreeMap<>(); // keyed by name in the archive
  private final Map<String, Path> archives = new TreeMap<>(); // likewise
  private long bytes;

  /** Unpacks an archive; throws a ResultsException if it can't be read. */
  public RunArchive(Path archive) {
    this.archive = archive;
    this.unpacked = TemporaryRun.newFolder("ackmark-runs-");
    boolean opened = false;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
      unpack(in);
      opened = true;
    } catch (EOFException e) {
      throw new ResultsException(archive, 0, "the archive is truncated: copy it again", e);
    } catch (IOException e) {
      throw ResultsException.unreadable(archive, e);
    } finally {
      if (!opened) {
        close();
      }
    }
  }

  /** Returns the runs and the archives in it. They can be read until {@link #close}. */
  public Contents contents() {
    List<FoundRun> runs = new ArrayList<>();
    List<String> crashes = new ArrayList<>();
    List<String> outer = new ArrayList<>();
    folders.forEach((folder, files) -> {
      if (outer.stream().noneMatch(folder::startsWith) && FoundRun.isRun(files)) {
        outer.add(folder);
        if (StoredRun.ofCrashTest(files)) {
          crashes.add(within(folder));
        } else {
          runs.add(new FoundRun(name(folder), within(folder), files));
        }
      }
    });
    List<Contents.Packed> packed =
        archives.entrySet().stream()
            .filter(entry -> outer.stream().noneMatch(entry.getKey()::startsWith))
            .map(entry -> new Contents.Packed(within(entry.getKey()), entry.getValue()))
            .toList();
    return new Contents(runs, packed, crashes);
  }

  private static String within(String name) {
    return name.replaceAll("^(\\.?/)+|/$", "");
  }

  /** Rewrites an error in an unpacked file so that it names the archive. */
  public ResultsException named(ResultsException problem) {
    Path file = problem.file();
    if (!file.startsWith(unpacked)) {
      return problem;
    }
    for (Map.Entry<String, Path> inner : archives.entrySet()) {
      if (file.equals(inner.getValue())) {
        return new ResultsException(archive, 0, inner.getKey() + ": " + problem.problem(), problem);
      }
    }
    String folder =
        folders.entrySet().stream()
            .filter(entry -> file.startsWith(entry.getValue()))
            .map(Map.Entry::getKey)
            .findFirst()
            .orElse("");
    return new ResultsException(archive, 0, folder + problem.shortMessage(), problem);
  }

  @Override
  public void close() {
    try {
      PathUtils.deleteDirectory(unpacked);
    } catch (IOException e) {
      throw ResultsException.unwritable(unpacked, e);
    }
  }

  private void unpack(InputStream in) throws IOException {
    in.mark(ArchiveFormat.MAGIC_BYTES);
    ArchiveFormat form = ArchiveFormat.of(in.readNBytes(ArchiveFormat.MAGIC_BYTES));
    in.reset();
    if (form.refusal().isPresent()) {
      throw new ResultsException(archive, form.refusal().get());
    }
    switch (form) {
      case ZIP -> unpackZip(new ZipInputStream(in));
      case GZIP -> TarFiles.forEach(new BufferedInputStream(new GZIPInputStream(in)), this::unpack);
      default -> TarFiles.forEach(in, this::unpack);
    }
  }

  private void unpackZip(ZipInputStream zip) throws IOException {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      unpack(entry.getName().replace('\\', '/'), zip); // as Windows PowerShell writes them
    }
  }

  private void unpack(String name, InputStream content) throws IOException {
    int end = name.lastIndexOf('/') + 1;
    String file = name.substring(end);
    if (ArchiveFormat.isNamedSo(file)) {
      copy(
          content,
          archives.computeIfAbsent(name, _ -> unpacked.resolve("archive-" + archives.size())));
      return;
    }
    if (!WANTED.contains(file)) {
      return;
    }
    String folder = name.substring(0, end);
    Path place = folders.get(folder);
    if (place == null) {
      place = Files.createDirectory(unpacked.resolve(Integer.toString(folders.size())));
      folders.put(folder, place);
    }
    copy(content, place.resolve(file));
  }

  private void copy(InputStream content, Path file) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      bytes += IOUtils.copyLarge(content, out, 0, MAX_BYTES - bytes + 1);
    }
    if (bytes > MAX_BYTES) {
      throw new ResultsException(archive, "holds more than 1 GiB of results: unpack it first");
    }
  }

  /**
   * Returns the last element of a directory name that ends in a slash, or else the archive's name.
   */
  private String name(String folder) {
    String[] names = folder.split("/");
    String last = names.length == 0 ? "" : names[names.length - 1];
    return last.isEmpty() || last.equals(".") ? archive.getFileName().toString() : last;
  }
}
