package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RunningProgram;

/**
 * An injected disk fault that fills the file system at the program's start or after an
 * acknowledgement.
 */
final class FullDisk implements DiskFault {

  /** How often the neighbour takes the space that the program has freed. */
  private static final long REFILL_NS = 100_000_000;

  private final long acknowledgements;
  private final long leftBytes;
  private final long lastsNs;
  private Filler filler;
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
    filler = new Filler(volume);
    if (acknowledgements == 0) {
      filler.leave(leftBytes);
      struck = new Strike(Filler.text(leftBytes), 0);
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
      struck = new Strike(Filler.text(0), before);
    } else if (System.nanoTime() - fullNs > lastsNs) {
      return Phase.OVER;
    } else if (System.nanoTime() - filledNs > REFILL_NS) {
      fill();
    }
    return Phase.STRIKING;
  }

  private void fill() throws IOException, InterruptedException {
    filler.leave(0);
    filledNs = System.nanoTime();
  }

  @Override
  public void mend() throws IOException, InterruptedException {
    if (struck != null) {
      filler.empty();
    }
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
}
