package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.pause.CallGate;

/**
 * Crashes that leave a file ending within an appended record. A torn block write does not, because
 * the file's size grows only afterwards. But if the journal is committed between an append and its
 * sync, ext4 stores the size up to the end of the last block that it has allocated.
 *
 * @param states in the order of their cuts; never empty
 */
record TornAppends(CrashableRun run, List<CrashState> states) {
  private static final int BLOCK_BYTES = 4096;
  private static final int WANTED = 2;
  private static final int CANDIDATES = 6;
  private static final int MAX_OPERATIONS = 2_000;
  private static final Writeback AFTER_EACH_WRITE =
      (previous, _) -> previous.inside() && previous.effect() == Step.Effect.WRITE;

  /**
   * Records a run that is long enough to append across a few blocks. Empty if the subject does not
   * append, or if no such crash tears an append, as on xfs.
   *
   * @param sample an earlier run, which shows how the subject writes
   */
  static Optional<TornAppends> of(ShortRuns runs, CrashableRun sample)
      throws IOException, InterruptedException {
    long appendedBytes = appends(sample).stream().mapToLong(FileCall::length).sum();
    if (appendedBytes == 0
        || sample.testedFs().type() != FileSystemType.EXT4
        || CallGate.obstacle().isPresent()) {
      return Optional.empty();
    }
    long sampled = Math.max(1, sample.acknowledged(System.nanoTime()));
    int operations =
        Math.clamp(
            Math.ceilDiv((WANTED + 1) * BLOCK_BYTES * sampled, appendedBytes), 10, MAX_OPERATIONS);
    SteppedRun stepped = runs.withOperations(operations).stepped(AFTER_EACH_WRITE);
    boolean endedEarly = !runs.ends() && stepped.run().acknowledged(System.nanoTime()) < operations;
    if (endedEarly && crossing(stepped.run()).isEmpty()) {
      // The subject or the machine is slow, and a run of more operations is given more time.
      stepped = runs.withOperations(MAX_OPERATIONS).stepped(AFTER_EACH_WRITE);
    }
    CrashableRun run = stepped.run();
    List<CrashState> torn = new ArrayList<>();
    for (FileCall append : crossing(run)) {
      int cut = run.trace().firstAfter(append.endNs());
      Optional<CrashState> state =
          stepped.states().stream().filter(it -> it.cut() > cut).findFirst();
      if (torn.size() < WANTED
          && state.isPresent()
          && new LaneCrash(run, state.get(), runs.harness().lanes().first())
              .mount(directory -> endsWithin(directory.resolve(append.path()), append))
              .orElse(false)) {
        torn.add(state.get());
      }
    }
    return torn.isEmpty() ? Optional.empty() : Optional.of(new TornAppends(run, torn));
  }

  /** Returns the writes that begin where the previous one to their file has ended, or may do so. */
  private static List<FileCall> appends(CrashableRun run) {
    Map<Long, Long> ends = new HashMap<>();
    List<FileCall> appends = new ArrayList<>();
    for (FileCall call : run.calls().list()) {
      if (call.kind() == FileCall.Kind.WRITE
          && !call.failed()
          && !call.path().startsWith("/")
          && call.offset() != FileCall.UNKNOWN) {
        Long end = ends.put(call.file(), call.offset() + call.length());
        if ((end == null || end == call.offset()) && call.offset() % BLOCK_BYTES != 0) {
          appends.add(call);
        }
      }
    }
    return appends;
  }

  private static List<FileCall> crossing(CrashableRun run) {
    return appends(run).stream().filter(TornAppends::crossesABlock).limit(CANDIDATES).toList();
  }

  private static boolean crossesABlock(FileCall write) {
    return write.offset() % BLOCK_BYTES + write.length() > BLOCK_BYTES;
  }

  private static boolean endsWithin(Path file, FileCall write) throws IOException {
    long keptBytes = Files.isRegularFile(file) ? Files.size(file) - write.offset() : 0;
    return keptBytes > 0 && keptBytes < write.length();
  }
}
