package org.ackmark.results.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class FailureTextTest {
  @Test
  void shouldShowAWarningThoughNoPromiseWasBroken() {
    CrashResult passed = CrashSamples.result();

    assertEquals(List.of(), FailureText.lines(passed, TableStyle.plain()));
    assertEquals(
        List.of("! app on ext4: a danger", ""),
        FailureText.lines(passed.with(List.of("app on ext4: a danger")), TableStyle.plain()));
  }
}
