package org.ackmark.bench.crash.catalogue;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/**
 * Collects records in memory, and commits them with one write to a segment opened with O_DSYNC. A
 * segment belongs to the log only if the manifest lists it, which is replaced by a rename.
 */
final class DsyncLog implements ForeignLog {
  private static final int FIRST_NUMBER = 8; // so that numbers soon have two digits

  private final SegmentFolder folder;
  private final Set<Flaw> flaws;
  private final Path manifest;
  private final FailStop failStop = new FailStop();
  private final List<Integer> numbers = new ArrayList<>();
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private FileChannel file;
  private long end;
  private boolean manifestIsStale;

  DsyncLog(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    this.folder = folder;
    this.flaws = flaws;
    manifest = folder.path().resolve("MANIFEST");
    try {
      if (Files.exists(manifest)) {
        recover();
      } else {
        start(FIRST_NUMBER);
      }
    } catch (IOException e) {
      if (file != null) {
        file.close();
      }
      throw e;
    }
  }

  private void recover() throws IOException {
    Files.readAllLines(manifest).forEach(line -> numbers.add(Integer.valueOf(line)));
    if (numbers.isEmpty()) {
      throw new IOException(manifest + " lists no segment");
    }
    if (flaws.contains(Flaw.TEXT_ORDER)) {
      numbers.sort(Comparator.comparing(Object::toString));
    }
    int last = numbers.getLast();
    end = Frames.scan(folder.file(last), 0, _ -> {}).offset();
    file = flaws.contains(Flaw.PLAIN_REOPEN) ? folder.open(last) : folder.open(last, DSYNC);
    Frames.cut(file, end);
  }

  private void start(int number) throws IOException {
    file =
        folder.open(
            number, DSYNC, flaws.contains(Flaw.LEFTOVER_FILE) ? CREATE_NEW : TRUNCATE_EXISTING);
    end = 0;
    numbers.add(number);
    manifestIsStale = flaws.contains(Flaw.STALE_MANIFEST) && numbers.size() == 2;
    if (!manifestIsStale) {
      writeManifest();
    }
  }

  private void writeManifest() throws IOException {
    Path next = manifest.resolveSibling("MANIFEST.new");
    Files.write(
        next,
        numbers.stream().map(Object::toString).toList(),
        CREATE,
        WRITE,
        TRUNCATE_EXISTING,
        flaws.contains(Flaw.UNSYNCED_CREATION) && numbers.size() == 1 ? WRITE : DSYNC);
    Files.move(next, manifest, StandardCopyOption.ATOMIC_MOVE);
    folder.sync();
  }

  @Override
  public synchronized long append(ByteBuffer record) throws IOException {
    failStop.check();
    ByteBuffer frame = Frames.of(record);
    long usedBytes = end + pending.size();
    if (usedBytes > 0 && usedBytes + frame.remaining() > folder.segmentBytes()) {
      failStop.attempt(() -> {
        commit();
        file.close();
        start(numbers.getLast() + 1);
      });
    }
    pending.write(frame.array(), frame.arrayOffset(), frame.remaining());
    return SegmentFolder.token(numbers.getLast(), end + pending.size());
  }

  @Override
  public synchronized void await(long token) throws IOException {
    if (token > SegmentFolder.token(numbers.getLast(), end)) {
      failStop.attempt(this::commit);
    }
  }

  private void commit() throws IOException {
    if (!file.isOpen()) {
      throw new IOException("the log is closed");
    }
    end = Frames.write(file, end, ByteBuffer.wrap(pending.toByteArray()));
    pending.reset();
  }

  @Override
  public synchronized void replay(RecordVisitor visitor) throws IOException {
    failStop.attempt(this::commit);
    Frames.Sink sink = Frames.numbered(visitor);
    for (int number : numbers) {
      Frames.scan(folder.file(number), 0, sink);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
    if (manifestIsStale) {
      writeManifest();
    }
  }
}
