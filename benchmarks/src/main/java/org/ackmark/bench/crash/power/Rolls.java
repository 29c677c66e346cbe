package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.stats.Bisection;

/**
 * Finds where a log of unknown format went on in a new segment, by the first record in each file.
 * Names and times of files would mislead, because logs prepare segments ahead and keep indexes.
 */
final class Rolls {
  private static final int SEARCHED_BYTES = 1 << 20; // of each file

  // A roll syncs the old segment, the new one and the directory; each sync may flush twice.
  private static final int FLUSHES_BEFORE = 9;
  private static final int FLUSHES_AFTER = 2;

  private Rolls() {}

  /**
   * Returns the first record after each roll, in order; empty if no file shows a record, as in an
   * encrypted log.
   */
  static Optional<List<Long>> in(Path directory, RecordScript script) throws IOException {
    List<NumberedRecord> firsts = new ArrayList<>();
    for (Path file : DirectoryTrees.files(directory)) {
      first(file).ifPresent(firsts::add);
    }
    if (firsts.isEmpty()) {
      return Optional.empty();
    }
    // a new file at each start is no roll
    firsts.removeIf(record -> script.resumptions().contains(record.after()));
    return Optional.of(firsts.stream().map(NumberedRecord::number).distinct().sorted().toList());
  }

  private static Optional<NumberedRecord> first(Path file) throws IOException {
    ByteBuffer bytes = start(file, SEARCHED_BYTES);
    Optional<NumberedRecord> first = Optional.empty();
    for (int at = 0; at < bytes.limit() && first.isEmpty(); at++) {
      first = NumberedRecord.at(bytes, at);
    }
    return first;
  }

  static ByteBuffer start(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return ByteBuffer.wrap(in.readNBytes(maxBytes));
    }
  }

  /** Returns the flushes around the acknowledgement of the first record of a segment. */
  static List<FlushEpoch> around(List<FlushEpoch> epochs, RecordedRun run, long number) {
    int next =
        Bisection.first(
            0,
            epochs.size(),
            i -> run.acks().ackedLsn(run.trace().atNs(epochs.get(i).cut())) >= number);
    return epochs.subList(
        Math.max(0, next - FLUSHES_BEFORE), Math.min(epochs.size(), next + FLUSHES_AFTER));
  }
}
