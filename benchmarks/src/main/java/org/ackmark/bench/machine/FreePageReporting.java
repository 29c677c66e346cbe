package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Free page reporting, by which the kernel of a virtual machine returns freed memory to its
 * hypervisor. It does so on a timer, usually 2 s after a file was deleted or a process ended. The
 * hypervisor may serve no disk request meanwhile, so a removal can stall a later measurement.
 */
public record FreePageReporting(KernelFiles files) {
  /** VIRTIO_BALLOON_F_REPORTING in the virtio specification. */
  private static final int FEATURE_BIT = 5;

  /** A constant in kernels that have no parameter for it. */
  private static final long DEFAULT_DELAY_MS = 2_000;

  /** Longer than one report of up to 128 MiB takes. */
  private static final long REPORT_MS = 250;

  private static final long POLL_MS = 100;

  /** Other programs may free memory all the time. */
  private static final int MAX_ROUNDS = 5;

  /** Returns the time from freeing memory to its report; 0 if this machine reports none. */
  public long delayNs() {
    Path balloons = files.sys().resolve("bus/virtio/drivers/virtio_balloon");
    boolean reports =
        KernelFiles.entries(balloons)
            .flatMap(device -> KernelFiles.text(device.resolve("features")).stream())
            .anyMatch(bits -> bits.startsWith("1", FEATURE_BIT));
    Path delay = files.sys().resolve("module/page_reporting/parameters/page_reporting_delay_ms");
    return reports
        ? TimeUnit.MILLISECONDS.toNanos(KernelFiles.number(delay).orElse(DEFAULT_DELAY_MS))
        : 0;
  }

  /** Returns the number of reports so far; always 0 if they have no interrupt of their own. */
  public long reports() {
    return KernelFiles.lines(files.proc().resolve("interrupts")).stream()
        .filter(line -> line.endsWith("reporting_vq"))
        .flatMap(line ->
            Arrays.stream(line.strip().split(" ", -1))
                .skip(1)
                .filter(word -> !word.isEmpty())
                .takeWhile(word -> word.chars().allMatch(Character::isDigit)))
        .mapToLong(Long::parseLong)
        .sum();
  }

  /** A {@link System#nanoTime} by which memory was freed, and the number of reports until then. */
  public record Mark(long ns, long reports) {}

  public Mark mark() {
    return new Mark(System.nanoTime(), reports());
  }

  /**
   * Blocks until the memory that was freed up to the mark is reported. The kernel reports at most a
   * sixteenth of the free memory at a time and then restarts its timer, so only a whole delay
   * without a report shows that it has finished.
   */
  public void awaitReported(Mark freed) throws InterruptedException {
    long delayNs = delayNs();
    if (delayNs == 0) {
      return;
    }
    long quietNs = delayNs + TimeUnit.MILLISECONDS.toNanos(REPORT_MS);
    Mark last = freed;
    long startNs = System.nanoTime();
    while (System.nanoTime() - startNs < DiskWait.bounded(MAX_ROUNDS * quietNs)) {
      Mark now = mark();
      if (now.reports != last.reports) {
        last = now;
      } else if (now.ns - last.ns >= quietNs) {
        return;
      }
      Thread.sleep(POLL_MS);
    }
  }
}
