package org.ackmark.results.files;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.ackmark.results.ResultsException;

/**
 * The runs in a tar or zip archive, such as one copied from a server. The files that tables need
 * are unpacked into a temporary folder until {@link #close}. They get generated names, so no name
 * from the archive becomes a path. Not thread-safe.
 */
public final class RunArchive implements AutoCloseable {
  private static final Set<String> WANTED =
      Set.of(
          "run.json",
          "environment.json",
          "crash.json",
          RunDirectory.PROBE,
          RunDirectory.OBSERVATIONS);

  /** A run takes a few MiB, so an archive that unpacks to this size holds something else. */
  private static final long MAX_BYTES = 1L << 30;

  private static final int MAGIC_BYTES = 6;

  private final Path archive;
  private final Path unpacked;
  private final Map<String, Path> folders = new TreeMap<>(); // keyed by name in the archive
  private long bytes;

  /** Unpacks an archive; throws a ResultsException if it can't be read. */
  public RunArchive(Path archive) {
    this.archive = archive;
    try {
      this.unpacked = Files.createTempDirectory("ackmark-runs-");
    } catch (IOException e) {
      throw ResultsException.unwritable(Path.of(System.getProperty("java.io.tmpdir")), e);
    }
    boolean opened = false;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(archive))) {
      unpack(in);
      opened = true;
    } catch (EOFException e) {
      throw new ResultsException(archive, 0, "ends too early: copy it again", e);
    } catch (IOException e) {
      throw ResultsException.unreadable(archive, e);
    } finally {
      if (!opened) {
        close();
      }
    }
  }

  /** Returns the benchmark runs, sorted by name; throws a ResultsException if there is none. */
  public List<FoundRun> runs() {
    List<FoundRun> runs = new ArrayList<>();
    String outer = null;
    for (Map.Entry<String, Path> entry : folders.entrySet()) {
      boolean within = outer != null && entry.getKey().startsWith(outer);
      if (!within && FoundRun.isRun(entry.getValue())) {
        outer = entry.getKey();
        if (!StoredRun.ofCrashesOnly(entry.getValue())) {
          runs.add(new FoundRun(name(entry.getKey()), entry.getValue()));
        }
      }
    }
    if (runs.isEmpty()) {
      throw new ResultsException(archive, "holds no run that measured costs");
    }
    return runs;
  }

  /** Rewrites an error in an unpacked file so that it names the archive. */
  public ResultsException named(ResultsException problem) {
    Path file = problem.file();
    if (!file.startsWith(unpacked)) {
      return problem;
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
    try (Stream<Path> files = Files.walk(unpacked)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw ResultsException.unwritable(unpacked, e);
    }
  }

  private void unpack(InputStream in) throws IOException {
    in.mark(MAGIC_BYTES);
    byte[] magic = in.readNBytes(MAGIC_BYTES);
    in.reset();
    if (begins(magic, 'P', 'K')) {
      unpackZip(new ZipInputStream(in));
    } else if (begins(magic, 0x1f, 0x8b)) {
      unpackTar(new TarStream(new BufferedInputStream(new GZIPInputStream(in))));
    } else if (begins(magic, 0xfd, '7', 'z', 'X', 'Z')) {
      throw new ResultsException(archive, "is packed with xz: unpack it first, with tar -xf");
    } else {
      unpackTar(new TarStream(in));
    }
  }

  private static boolean begins(byte[] bytes, int... with) {
    return bytes.length >= with.length
        && IntStream.range(0, with.length).allMatch(i -> bytes[i] == (byte) with[i]);
  }

  private void unpackTar(TarStream tar) throws IOException {
    for (String name = tar.next(); name != null; name = tar.next()) {
      unpack(name, tar);
    }
  }

  private void unpackZip(ZipInputStream zip) throws IOException {
    for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      unpack(entry.getName(), zip);
    }
  }

  private void unpack(String name, InputStream content) throws IOException {
    int end = name.lastIndexOf('/') + 1;
    String file = name.substring(end);
    if (!WANTED.contains(file)) {
      return;
    }
    String folder = name.substring(0, end);
    Path place = folders.get(folder);
    if (place == null) {
      place = Files.createDirectory(unpacked.resolve(Integer.toString(folders.size())));
      folders.put(folder, place);
    }
    try (OutputStream out = Files.newOutputStream(place.resolve(file))) {
      byte[] buffer = new byte[1 << 16];
      for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
        bytes += count;
        if (bytes > MAX_BYTES) {
          throw new ResultsException(archive, "holds more than 1 GiB of results: unpack it first");
        }
        out.write(buffer, 0, count);
      }
    }
  }

  /** Returns the last element of a folder name that ends in a slash, or else the archive's name. */
  private String name(String folder) {
    String[] names = folder.split("/");
    String last = names.length == 0 ? "" : names[names.length - 1];
    return last.isEmpty() || last.equals(".") ? archive.getFileName().toString() : last;
  }
}
