package org.ackmark.bench.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.judge.tradeoff.Tiebreak;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Status;

/**
 * Measures the rows that compete for a recommendation in further interleaved rounds, until each is
 * clearly faster, slower or about as fast, or the rounds' share of the run is used up.
 */
record TiebreakRounds(FollowUp followUp) {
  /** The rounds may have so many windows for each block of the run. */
  private static final int WINDOWS_PER_BLOCK = 3;

  /**
   * Stores each round as it ends, and continues those of a resumed run. Blocks meanwhile.
   *
   * @param laterNs the time that must remain of {@code --time} afterwards
   */
  void measure(double laterNs) throws IOException, InterruptedException {
    Recording recording = followUp.recording();

    int left =
        WINDOWS_PER_BLOCK * followUp.profile().blocks()
            - Tiebreak.in(recording.results().path()).windows().size();
    for (int round = 0; ; round++) {
      List<Tradeoff> rivals = rivals();
      left -= rivals.size();
      double roundNs =
          rivals.stream()
              .mapToDouble(row -> followUp.costNs(row, followUp.limits(row).timeNs()))
              .sum();
      if (rivals.size() < 2 || left < 0 || !followUp.hasTimeFor(roundNs + laterNs)) {
        return;
      }
      if (round == 0) {
        String names = Phrases.first(3, ", ", rivals.stream().map(Tradeoff::title).toList());
        recording.console().progress("measuring close results again: " + names);
      }
      int number = followUp.nextNumber();
      List<Observation> windows = new ArrayList<>();
      for (Tradeoff row : round % 2 == 0 ? rivals : rivals.reversed()) {
        followUp.measure(row, followUp.limits(row).timeNs(), number).ifPresent(windows::add);
      }
      new Tiebreak(windows).addTo(recording.results());
      if (windows.stream().anyMatch(it -> it.status() == Status.FAILED)) {
        return;
      }
    }
  }

  /** Short windows say nothing more about a row that outruns the disk. */
  private List<Tradeoff> rivals() throws InterruptedException {
    FollowUp.Standing now = followUp.standing();
    List<String> undecided = now.answers().undecided();
    return now.rows().stream()
        .filter(row -> undecided.contains(row.name()) && !row.outrunsDisk())
        .toList();
  }
}
