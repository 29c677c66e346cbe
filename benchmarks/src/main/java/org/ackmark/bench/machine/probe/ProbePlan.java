package org.ackmark.bench.machine.probe;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;

/**
 * Specifies which configurations the disk probe measures, and for how long. The probe runs in
 * rounds, and each round measures every configuration for a short period (a slice). Every second
 * round runs in reverse order, so that a gradual change in disk speed favours no I/O method.
 *
 * @param fileBytes length of the zero-filled file that is overwritten cyclically
 * @param sliceBytes number of bytes after which a slice ends early
 */
public record ProbePlan(
    List<Setting> settings, int rounds, long sliceNs, long fileBytes, long sliceBytes) {
  public static final List<Integer> SIZES_BYTES =
      List.of(512, 1 << 10, 4 << 10, 16 << 10, 64 << 10, 256 << 10, 1 << 20);

  /** The size that the full probe shows first, and uses for its queue depths. */
  public static final int USUAL_SIZE_BYTES = 4 << 10;

  private static final long FILE_BYTES = 64L << 20;
  private static final long SLICE_BYTES = 32L << 20;
  private static final long STANDARD_NS = 20_000_000_000L;

  public ProbePlan {
    settings = List.copyOf(settings);
    if (settings.isEmpty() || rounds < 1 || sliceNs < 1) {
      throw new IllegalArgumentException(
          "settings=" + settings.size() + " rounds=" + rounds + " sliceNs=" + sliceNs);
    }
    for (Setting setting : settings) {
      if (setting.sizeBytes() > Math.min(fileBytes, sliceBytes)) {
        throw new IllegalArgumentException(
            "the write size must not exceed fileBytes or sliceBytes: sizeBytes="
                + setting.sizeBytes());
      }
    }
  }

  /** Returns every method at every size, and several queue depths: about 20 s. */
  public static ProbePlan standard() {
    List<Setting> settings = new ArrayList<>();
    for (int sizeBytes : SIZES_BYTES) {
      for (ProbeMethod method : ProbeMethod.values()) {
        settings.add(new Setting(method, sizeBytes, 1));
      }
    }
    for (int depth : new int[] {4, 16, 64}) {
      settings.add(new Setting(ProbeMethod.DIRECT_DSYNC, USUAL_SIZE_BYTES, depth));
      settings.add(new Setting(ProbeMethod.FDATASYNC, USUAL_SIZE_BYTES, depth));
    }
    return new ProbePlan(settings, 2, 1, FILE_BYTES, SLICE_BYTES).lasting(STANDARD_NS);
  }

  /** Returns one method at these sizes, in rounds that take {@code totalNs} together. */
  public static ProbePlan ofMethod(
      ProbeMethod method, List<Integer> sizesBytes, int rounds, long totalNs) {
    List<Setting> settings =
        sizesBytes.stream().distinct().map(size -> new Setting(method, size, 1)).toList();
    return new ProbePlan(settings, rounds, 1, FILE_BYTES, FILE_BYTES).lasting(totalNs);
  }

  /** Returns a copy whose slices take {@code totalNs} together. */
  public ProbePlan lasting(long totalNs) {
    return new ProbePlan(settings, rounds, Math.max(1, totalNs / slices()), fileBytes, sliceBytes);
  }

  private long slices() {
    return (long) settings.size() * rounds;
  }

  /** Returns the longest time of all slices; preparing the files takes additional time. */
  public long durationNs() {
    return slices() * sliceNs;
  }

  public long writtenBytes() {
    return fileBytes + slices() * sliceBytes;
  }

  /** Returns the size of all files that exist at the same time. */
  public long occupiedBytes() {
    long fresh = settings.stream().filter(s -> s.method().layout() != Layout.ZEROED).count();
    return fileBytes + fresh * rounds * sliceBytes;
  }
}
