package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.answer.LoadRun;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.show.table.LoadText;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A miss that the answer calls inconclusive must not be a failure anywhere else. */
class SharedMissTest {
  private static final Pattern DENIAL = Pattern.compile("cannot sustain|too high for");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"SHARED_DISK, true", "LINK_BANDWIDTH, false"})
  void shouldNotDenyInTheChartWhatSeparateMachinesMaySustain(Cause cause, boolean excused) {
    LoadRun load = LoadRun.missedOnOneMachine(List.of(5_000L), cause);
    Path run =
        SampleRun.at(folder.resolve("run"))
            .observed(load.observations)
            .written(RunStatus.COMPLETE, null);
    assertExcused(excused, ParsedPage.of(run).words());
  }

  @ParameterizedTest
  @CsvSource({"SHARED_DISK, true", "LINK_BANDWIDTH, false"})
  void shouldNotDenyItInARankingOrACurve(Cause cause, boolean excused) {
    for (List<Long> rates : List.of(List.of(5_000L), List.<Long>of())) {
      LoadAnswer answer = LoadRun.missedOnOneMachine(rates, cause).answer();
      assertExcused(
          excused,
          LoadText.document(answer, LossEvidence.NONE, Optional.empty(), false)
              .render(TableStyle.plain().withWidth(400)));
    }
  }

  private static void assertExcused(boolean excused, String text) {
    assertEquals(excused, text.contains("is inconclusive"), text);
    assertEquals(!excused, DENIAL.matcher(text).find(), text);
  }
}
