package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.process.Tool;
import org.ackmark.results.Quantities;

/**
 * An injected disk fault that fills the file system, so that writes fail with a real ENOSPC. A
 * separate process writes the filler file, because this JVM emulates the block device and could
 * deadlock if it accessed files on that device.
 */
final class FullDisk implements DiskFault {
  /**
   * Fills the file $1 until the disk is full, and gives $2 bytes back. Most is only allocated,
   * which is fast. The rest is written, because no file system reports its free space exactly.
   */
  private static final String FILL =
      """
      : >>"$1" || exit
      most=$(($(stat -f -c '%a * %S' "$1") - 1048576))
      [ $most -le 0 ] || fallocate -o "$(stat -c %s "$1")" -l $most "$1"
      cat /dev/zero >>"$1"
      sync -f "$1" # the file system returns what it had only reserved
      dd if=/dev/zero of="$1" bs=4096 oflag=append conv=notrunc
      [ $2 = 0 ] || { truncate -s -$2 "$1" && sync -f "$1"; }
      """;

  private static final String EMPTY = "truncate -c -s 0 \"$1\" && sync -f \"$1\"";
  private static final String FULL = "the disk was full";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** How often the neighbour takes the space that the program has freed. */
  private static final long REFILL_NS = 100_000_000;

  private final long acknowledgements;
  private final long leftBytes;
  private final long lastsNs;
  private Path filler;
  private Strike struck; // null until the disk is filled
  private long fullNs;
  private long filledNs;

  private FullDisk(long acknowledgements, long leftBytes, long lastsNs) {
    this.acknowledgements = acknowledgements;
    this.leftBytes = leftBytes;
    this.lastsNs = lastsNs;
  }

  /** Returns a disk that has only this much space when the program starts. */
  static FullDisk atStart(long leftBytes) {
    return new FullDisk(0, leftBytes, 0);
  }

  /**
   * Returns a disk that is filled while the program works. It stays full until the program reports
   * an error, or for {@code lastsNs}.
   *
   * @param acknowledgements at least 1
   */
  static FullDisk after(long acknowledgements, long lastsNs) {
    return new FullDisk(acknowledgements, 0, lastsNs);
  }

  @Override
  public void arm(Path volume, Recording device) throws IOException, InterruptedException {
    filler = volume.resolve(TestedFileSystem.FILLER);
    if (acknowledgements == 0) {
      run(FILL);
      struck =
          new Strike(
              leftBytes == 0 ? FULL : "the disk had " + Quantities.size(leftBytes) + " left", 0);
    }
  }

  @Override
  public Phase advance(RunningProgram program) throws IOException, InterruptedException {
    if (struck != null && program.failed() > 0) {
      return Phase.OVER;
    }
    if (acknowledgements == 0 || program.acknowledged() < acknowledgements) {
      return Phase.WAITING;
    }
    if (struck == null) {
      long before = program.acknowledged();
      fill();
      fullNs = filledNs;
      struck = new Strike(FULL, before);
    } else if (System.nanoTime() - fullNs > lastsNs) {
      return Phase.OVER;
    } else if (System.nanoTime() - filledNs > REFILL_NS) {
      fill();
    }
    return Phase.STRIKING;
  }

  private void fill() throws IOException, InterruptedException {
    run(FILL);
    filledNs = System.nanoTime();
  }

  @Override
  public void mend() throws IOException, InterruptedException {
    if (struck != null) {
      run(EMPTY);
    }
  }

  private void run(String script) throws IOException, InterruptedException {
    String left = Long.toString(leftBytes);
    Tool.of(List.of("sh", "-c", script, "neighbour", filler.toString(), left), TIMEOUT).run();
  }

  @Override
  public Optional<Strike> struck() {
    return Optional.ofNullable(struck);
  }

  /** Returns true: a program that only overwrites its files needs no space. */
  @Override
  public boolean mayPassUnnoticed() {
    return true;
  }

  @Override
  public List<CrashState> states(BlockTrace trace) {
    return List.of(CrashState.atEnd(trace, CrashState.Shape.UNMOUNTED));
  }
}
