package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;
import org.apache.commons.io.function.IOSupplier;

/**
 * Repeats a program's failing checks before they count. A check is <em>alone</em> if no other runs
 * beside it, and its files are at the path of the run. Only that shows what the program would see
 * after a reboot. Thread-safe.
 */
public final class Confirmation {
  /** So many states of each kind are confirmed. They are those that get saved and explained. */
  private static final int STATES = 2;

  /** A check that fails one time in five passes for reliable in less than 1 % of the cases. */
  private static final int REPEATS = 3;

  private enum Harm {
    NONE,
    ALLOWED_LOSS,
    BROKEN
  }

  private record Kind(CrashClass crash, Harm harm, ContentFault fault) {}

  private final CrashedLog log;

  // guarded by this
  private final Map<Kind, Integer> confirmed = new HashMap<>();
  private Optional<String> whyAlone = Optional.empty();
  private Optional<Gap> gap = Optional.empty();

  public Confirmation(CrashedLog log) {
    this.log = log;
  }

  private Kind kind(StateVerdict verdict, CrashClass crash) {
    Harm harm =
        verdict.breaks(log, crash)
            ? Harm.BROKEN
            : verdict.isIntact() ? Harm.NONE : Harm.ALLOWED_LOSS;
    return new Kind(crash, harm, verdict.found().fault());
  }

  /** Returns whether a verdict may count only after {@link #confirm}. */
  public synchronized boolean isDue(StateVerdict verdict, CrashClass crash) {
    Kind kind = kind(verdict, crash);
    return kind.harm != Harm.NONE && (gap.isPresent() || confirmed.getOrDefault(kind, 0) < STATES);
  }

  /**
   * Checks a state again, if that is due. Blocks meanwhile.
   *
   * @param wasAlone whether the first check was
   * @param again checks the same state alone, from its unchanged files
   * @return the verdict that counts; empty if there is a {@link #gap}
   */
  public synchronized Optional<StateVerdict> confirm(
      StateVerdict first, CrashClass crash, boolean wasAlone, IOSupplier<StateVerdict> again)
      throws IOException {
    if (gap.isPresent()) {
      return Optional.empty();
    }
    boolean repeats = !wasAlone && (whyAlone.isPresent() || isDue(first, crash));
    StateVerdict verdict = repeats ? again.get() : first;
    Kind kind = kind(verdict, crash);
    if (kind.harm.compareTo(kind(first, crash).harm) < 0) {
      // A race in the recovery would also pass now and then.
      for (int done = 1; done < REPEATS; done++) {
        if (again.get().breaks(log, crash)) {
          gap = Optional.of(unreliable(first));
          return Optional.empty();
        }
      }
      requireAlone("failed beside other checks or at another path (%s)".formatted(first.text()));
    }
    if (kind.harm == Harm.BROKEN && isDue(verdict, crash)) {
      int wanted = kind.fault == ContentFault.LATE ? 1 : REPEATS; // each takes its whole timeout
      for (int done = repeats ? 1 : 0; done < wanted; done++) {
        if (!again.get().breaks(log, crash)) {
          gap = Optional.of(unreliable(verdict));
          return Optional.empty();
        }
      }
    }
    confirmed.merge(kind, 1, Integer::sum);
    return Optional.of(verdict);
  }

  private static Gap unreliable(StateVerdict failure) {
    return new Gap(
        "the check is unreliable: it failed (%s), and then passed on the same files"
            .formatted(failure.text()),
        "make it depend on nothing but those files");
  }

  /** Lets all further checks run alone. The reason continues the words "the check". */
  public synchronized void requireAlone(String why) {
    whyAlone = whyAlone.or(() -> Optional.of(why));
  }

  public synchronized boolean isAloneRequired() {
    return whyAlone.isPresent();
  }

  /** Makes the next failures due again, for a trial that saves its own. */
  public synchronized void forgetFailures() {
    confirmed.keySet().removeIf(kind -> kind.harm == Harm.BROKEN);
  }

  /** Returns why the program can't be judged; empty unless a check alone was unreliable. */
  public synchronized Optional<Gap> gap() {
    return gap;
  }

  /** Returns why checks had to run alone; empty if they did not, or if that did not help. */
  public synchronized Optional<String> warning() {
    return whyAlone
        .filter(_ -> gap.isEmpty())
        .map(why ->
            "the check of %s %s, so all further states were checked alone at the path of the run"
                .formatted(log.variant(), why));
  }
}
