package org.ackmark.results.show.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class FailureTextTest {
  @Test
  void shouldShowAWarningThoughNoPromiseWasBroken() {
    CrashResult passed = CrashSamples.result();

    assertEquals(List.of(), FailureText.document(passed).lines(TableStyle.plain()));
    assertEquals(
        List.of("Warning: app on ext4: a danger", ""),
        FailureText.document(passed.with(List.of("app on ext4: a danger")))
            .lines(TableStyle.plain()));
  }
}
