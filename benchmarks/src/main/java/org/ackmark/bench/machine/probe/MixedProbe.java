package org.ackmark.bench.machine.probe;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.process.Closing;
import org.ackmark.results.model.Latency;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * Simulates a database's I/O by running several write streams concurrently. Methods block while
 * writing, and throw {@link IOException} if a write or sync fails. Closing the probe deletes its
 * files. Not thread-safe.
 */
public final class MixedProbe implements Closeable {
  private static final int LONE_COMMITS = 30;

  private final List<List<StreamWriter>> byStream = new ArrayList<>();
  private final List<List<StreamWriter>> byThread = new ArrayList<>();

  /**
   * The throughput and latency of a stream run at its target rate. Immutable.
   *
   * @param stepsPerSecond less than that rate if the disk was too slow
   * @param syncs the times of its syncs alone; with {@code O_DSYNC}, of its writes
   * @param commits the times of a write and its sync
   * @param responses those times, counted from when the write was due
   */
  public record Paced(double stepsPerSecond, Latency syncs, Latency commits, Latency responses) {}

  /**
   * Follows a paced slice from the threads that write it. Times are those of {@link
   * System#nanoTime}.
   */
  public interface Observer {
    Observer NONE = (_, _) -> {};

    /** Is told of each commit of the first stream. */
    void committed(long dueNs, long endNs);

    /** Returns the time before which the slice must not end. */
    default long endNs() {
      return Long.MIN_VALUE;
    }
  }

  private MixedProbe() {}

  /**
   * Creates the files.
   *
   * @param oneSyncAtATime whether one thread writes all streams that are synced, except those in
   *     bursts: they overlap too briefly for a trace to show it
   * @throws org.ackmark.bench.machine.DirectoryException if the directory is not writable
   */
  public static MixedProbe open(
      MeasuredDirectory directory, List<WriteStream> streams, boolean oneSyncAtATime)
      throws IOException, UnavailableException {
    directory.requireWritable(streams.stream().mapToLong(WriteStream::occupiedBytes).sum());
    return open(new PosixDisk(directory.path()), streams, oneSyncAtATime);
  }

  static MixedProbe open(Disk disk, List<WriteStream> streams, boolean oneSyncAtATime)
      throws IOException, UnavailableException {
    MixedProbe probe = new MixedProbe();
    try {
      probe.add(disk, streams, oneSyncAtATime);
      return probe;
    } catch (IOException | UnavailableException | RuntimeException e) {
      try (MixedProbe _ = probe) {
        throw e;
      }
    }
  }

  private void add(Disk disk, List<WriteStream> streams, boolean oneSyncAtATime)
      throws IOException, UnavailableException {
    List<StreamWriter> shared = new ArrayList<>();
    for (WriteStream stream : streams) {
      List<StreamWriter> writers = new ArrayList<>();
      byStream.add(writers);
      for (int i = 0; i < stream.threads(); i++) {
        StreamWriter writer = new StreamWriter(disk, byStream.size() + "." + i + "-", stream);
        writers.add(writer);
        writer.open();
        if (oneSyncAtATime && stream.synced() && stream.variation().bursts() == null) {
          shared.add(writer);
        } else {
          byThread.add(List.of(writer));
        }
      }
    }
    if (!shared.isEmpty()) {
      byThread.add(shared);
    }
  }

  /** Writes each stream at its rate, or as near to it as the disk allows. Keeps their order. */
  public List<Paced> paced(long durationNs) throws IOException, UnavailableException {
    return paced(durationNs, Observer.NONE);
  }

  public List<Paced> paced(long durationNs, Observer observer)
      throws IOException, UnavailableException {
    MixedSlice slice = run(true, durationNs, Long.MAX_VALUE, observer);
    return byStream.stream()
        .map(writers ->
            new Paced(
                slice.stepsPerSecond(writers),
                latency(writers, StreamWriter::syncs),
                latency(writers, StreamWriter::commits),
                latency(writers, StreamWriter::responses)))
        .toList();
  }

  /**
   * Writes the streams in their proportions as fast as the disk allows, and returns the throughput
   * as a multiple of the target rates.
   *
   * @param maxBytes the number of bytes after which it ends early
   */
  public double unpaced(long durationNs, long maxBytes) throws IOException, UnavailableException {
    return run(false, durationNs, maxBytes, Observer.NONE).speed();
  }

  /** Returns the times of a write and its sync in the first stream, during the last slice. */
  public Latency firstCommits() {
    return latency(byStream.getFirst(), StreamWriter::commits);
  }

  /** Times a few steps of one unsynced stream alone, each with a sync. Makes at least one. */
  public Latency loneCommits(int stream, long maxNs) throws IOException, UnavailableException {
    LatencyHistogram times = new LatencyHistogram();
    long totalNs = 0;
    for (int i = 0; i < LONE_COMMITS && totalNs <= maxNs; i++) {
      long ns = byStream.get(stream).getFirst().timedCommit();
      times.record(ns);
      totalNs += ns;
    }
    return times.latency();
  }

  private MixedSlice run(boolean paced, long durationNs, long maxBytes, Observer observer)
      throws IOException, UnavailableException {
    for (StreamWriter writer : writers()) {
      if (paced && writer.stream().periodNs() > 0) {
        writer.startAgain(); // so that the first burst finds room in the file
      }
      writer.syncs().reset();
      writer.commits().reset();
      writer.responses().reset();
    }
    MixedSlice slice =
        new MixedSlice(byThread, byStream.getFirst(), paced, durationNs, maxBytes, observer);
    slice.run();
    return slice;
  }

  private static Latency latency(
      List<StreamWriter> writers, Function<StreamWriter, LatencyHistogram> times) {
    return LatencyHistogram.merged(writers.stream().map(times).toList()).latency();
  }

  private List<StreamWriter> writers() {
    return byStream.stream().flatMap(List::stream).toList();
  }

  @Override
  public void close() throws IOException {
    Closing.all("a file of the probe", writers());
  }
}
