package org.ackmark.bench.crash.killed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * A group of logs that share one child process, which a crash test repeatedly kills and restarts.
 * Not thread-safe.
 *
 * @param logs the logs to test, whose files do not exist yet; this class reorders the list
 * @param errors the file that receives the child's standard error
 */
record KilledLogs(List<KilledLog> logs, Path errors, List<String> flags, SplittableRandom random) {
  private static final long MIN_UPTIME_NS = 5_000_000; // until the kill, after the recovery

  private static final long MAX_UPTIME_NS = 500_000_000;
  private static final int TIMED_KILLS_IN =
      4; // one in this many; in the others each log has a trap

  /** Recovers all logs, writes to them, and kills their process. Blocks meanwhile. */
  void runAndKill() throws IOException, InterruptedException {
    boolean trapped =
        random.nextInt(TIMED_KILLS_IN) > 0 && logs.stream().anyMatch(KilledLog::hasPoints);
    Collections.shuffle(logs, random); // the first one waits while the JVM loads shared code
    try (VictimProcess victim = VictimProcess.start(errors, flags)) {
      for (KilledLog log : logs) {
        victim.serve(log.nextTask(trapped), log);
        log.awaitRecovered(victim); // one after another, so that recovery times are meaningful
      }
      victim.release();

      for (KilledLog log : logs) {
        log.awaitWriting(victim);
      }
      if (trapped) {
        awaitTrapped();
      } else {
        TimeUnit.NANOSECONDS.sleep(uptimeNs());
      }
      long killedNs = victim.kill();
      for (KilledLog log : logs) {
        log.killed(killedNs);
      }
    }
  }

  private void awaitTrapped() throws InterruptedException {
    long untilNs = System.nanoTime() + MAX_UPTIME_NS;
    for (KilledLog log : logs) {
      log.awaitTrapped(untilNs);
    }
  }

  /** Chooses a time, distributed evenly on a logarithmic scale. */
  private long uptimeNs() {
    double range = (double) MAX_UPTIME_NS / MIN_UPTIME_NS;
    return (long) (MIN_UPTIME_NS * Math.pow(range, random.nextDouble()));
  }

  /** Recovers the logs whose last crash has not been examined yet. */
  void recoverLastCrashes() throws IOException, InterruptedException {
    try (VictimProcess victim = VictimProcess.start(errors, flags)) {
      for (KilledLog log : logs) {
        if (log.hasUnexaminedCrash()) {
          victim.serve(log.recoveryTask(), log);
          log.awaitRecovered(victim);
        }
      }
    }
  }
}
