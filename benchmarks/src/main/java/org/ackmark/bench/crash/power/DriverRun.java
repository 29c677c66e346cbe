package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.Judgement;
import org.ackmark.bench.crash.driver.OperationHistory;
import org.ackmark.bench.crash.lab.Loss;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.input.Quantity;
import org.ackmark.results.crash.CrashedLog;

/**
 * The work of a driver on a file system, and all events of its device.
 *
 * @param ground the file system before the run, with what the driver had prepared
 * @param held values by key that the driver had prepared
 * @param lateNs how late its acknowledgements may have been read on a busy machine
 */
record DriverRun(
    Driver driver,
    TestedFileSystem ground,
    Map<String, String> held,
    OperationHistory history,
    long lateNs,
    DeviceTape tape)
    implements CrashableRun {
  private static final long MAX_KEPT_BYTES = 256 << 20; // before it is compressed

  @Override
  public CrashedLog log() {
    return driver.log();
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) throws IOException {
    long atNs = tape.atNs(state.cut());
    Judgement judged = history.judge(driver.check(directory), atNs, driver.promise().ordered());
    Loss loss = judged.loss();
    long windowNs = Math.max(0, loss.windowNs() - lateNs); // the delay is not the driver's fault
    return new StateVerdict(
        state.crashClass(),
        judged.found(),
        history.acknowledged(atNs),
        new Loss(loss.records(), loss.bytes(), windowNs, loss.ageNs()));
  }

  @Override
  public StateVerdict refused(CrashState state, RecoveryFinding why) {
    long acknowledged = history.acknowledged(tape.atNs(state.cut()));
    return new StateVerdict(state.crashClass(), why, acknowledged, Loss.NONE);
  }

  @Override
  public List<CrashState> suspicious() {
    return StateSelection.afterAcknowledgements(tape, history::acknowledged);
  }

  /** Stores the whole recording, so that every state of it can be examined. */
  @Override
  public String keep(CrashState state, StateVerdict verdict, Path file) throws IOException {
    if (tape.sizeBytes() > MAX_KEPT_BYTES) {
      String size = Quantity.ofBytes(ground.empty().sizeBytes());
      return "%s --fs %s --size %s"
          .formatted(driver.again(state.crashClass()), ground.type().text(), size);
    }
    Printed printed = new Printed(driver, held, history.lines(), lateNs);
    new Reproducer(
            new Reproducer.Note(
                ground.type(), ground.mountOptions(), state, verdict.text(), printed),
            tape)
        .save(file);
    return "ackmark crash --replay " + file;
  }

  /** A driver, and what it printed: all of a run that its device does not know. */
  record Printed(
      Driver driver, Map<String, String> held, List<OperationHistory.Line> lines, long lateNs) {
    DriverRun on(TestedFileSystem ground, DeviceTape tape) {
      return new DriverRun(driver, ground, held, OperationHistory.of(held, lines), lateNs, tape);
    }

    Printed by(Driver other) {
      return new Printed(other, held, lines, lateNs);
    }
  }
}
