package org.ackmark.bench.session;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.Probe;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.bench.machine.probe.ProbePlan;
import org.ackmark.bench.machine.probe.Setting;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.Slo;

/**
 * Measures the disk's raw write-and-sync latency at the start of a benchmark run and after every
 * round of measurements. It always measures 4 KiB writes, both with {@code fdatasync} and with
 * direct synchronous I/O. It also measures each combination of write size and sync method that the
 * logs in the run use. The methods block during I/O. Not thread-safe.
 */
public final class BlockProbe {
  /** The write used to detect a change in disk speed between two probes. */
  static final Setting REFERENCE = new Setting(ProbeMethod.FDATASYNC, 4096, 1);

  /** Shows whether O_DIRECT can be used at all. */
  private static final Setting DIRECT_REFERENCE = new Setting(ProbeMethod.DIRECT_DSYNC, 4096, 1);

  /** Beside the reference, it tells the disk's bandwidth from its sync time. It is taken once. */
  static final Setting LARGE = new Setting(ProbeMethod.FDATASYNC, 256 << 10, 1);

  private static final long SMALL_FILE_BYTES = 16L << 20;
  private static final long SLICE_NS = 250_000_000;

  /** Only the median of the repeated reference counts, which needs fewer writes than a mean. */
  private static final long REPEATED_SLICE_NS = 50_000_000;

  private static final long BESIDE_SLICES_NS = 100_000_000;
  private static final long FILE_BYTES = 64L << 20;
  private static final long SLICE_BYTES = 32L << 20;

  private final ProbePlan plan;
  private final List<ProbePoint> taken = new ArrayList<>();
  private int lastBlock = -1;
  private Probe.Repeatable reference; // null until it is taken in place, like the next field
  private List<ProbePoint> others;
  private List<ProbePoint> large; // null before the first probe

  public BlockProbe(Collection<Setting> others) {
    Set<Setting> settings = new LinkedHashSet<>(List.of(REFERENCE, DIRECT_REFERENCE));
    settings.addAll(others);
    this.plan = plan(List.copyOf(settings));
  }

  private static ProbePlan plan(List<Setting> settings) {
    return new ProbePlan(settings, 1, SLICE_NS, FILE_BYTES, SLICE_BYTES);
  }

  public long occupiedBytes() {
    return plan.occupiedBytes();
  }

  /** Returns about how long a repeated probe takes. */
  public long timeNs(boolean inPlace) {
    return BESIDE_SLICES_NS + (inPlace ? REPEATED_SLICE_NS : plan.durationNs());
  }

  /** Returns the maximum number of bytes that one probe writes. */
  public long writtenBytes() {
    return plan.writtenBytes();
  }

  /** Adds the points that an earlier attempt at the run has measured. */
  public void resume(List<ProbePoint> earlier) {
    taken.addAll(0, earlier);
  }

  /** Returns whether this process took its last probe just before that block. */
  public boolean isFresh(int block) {
    return block == lastBlock;
  }

  /** Probes the device before a block, counted from 0, with files in {@code folder}. */
  Floors take(int block, Path folder) throws IOException {
    return withLarge(block, folder, once(folder, plan), List.of());
  }

  /**
   * Like {@link #take}, but repeats only the reference write, on a file that stays in {@code kept}.
   * Deleting the file each time, or evicting it by direct writes, would delay the syncs of the next
   * measurement.
   */
  Floors takeInPlace(int block, Path folder, Path kept) throws IOException {
    if (reference == null) {
      List<Setting> rest = plan.settings().stream().filter(it -> !it.equals(REFERENCE)).toList();
      others = record(block, once(folder, plan(rest)));
      ProbePlan repeated =
          new ProbePlan(
              List.of(REFERENCE),
              1,
              repeatedSliceNs(new Floors(others)),
              SMALL_FILE_BYTES,
              SLICE_BYTES);
      reference = new Probe(MeasuredDirectory.of(kept), repeated).keepingFiles();
    }
    return withLarge(block, folder, reference, others);
  }

  /** A slow disk needs longer for a median, and so may one whose speed is not known. */
  static long repeatedSliceNs(Floors known) {
    double writeNs =
        known
            .meanNs(DIRECT_REFERENCE.method(), DIRECT_REFERENCE.sizeBytes())
            .orElse((double) SLICE_NS);
    return Math.clamp(
        (long) (2 * Slo.Statistic.P50.minCount() * writeNs), REPEATED_SLICE_NS, SLICE_NS);
  }

  private static Probe.Repeatable once(Path folder, ProbePlan plan) {
    return () -> new Probe(MeasuredDirectory.of(folder), plan).run(Probe.Progress.none());
  }

  private Floors withLarge(int block, Path folder, Probe.Repeatable probe, List<ProbePoint> earlier)
      throws IOException {
    if (large == null) {
      ProbePlan ofLarge =
          new ProbePlan(List.of(LARGE), 1, SLICE_NS, SMALL_FILE_BYTES, SMALL_FILE_BYTES);
      large = once(folder, ofLarge).run().points();
    }
    return new Floors(
        Stream.of(record(block, probe), earlier, large).flatMap(List::stream).toList());
  }

  private List<ProbePoint> record(int block, Probe.Repeatable probe) throws IOException {
    Instant startedAt = Instant.now();
    List<ProbePoint> points =
        probe.run().points().stream().map(p -> p.inRun(block, startedAt)).toList();
    taken.addAll(points);
    lastBlock = block;
    return points;
  }

  public List<ProbePoint> taken() {
    return List.copyOf(taken);
  }
}
