package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class JavaCommandTest {
  private static final String MARK = "-Dackmark.notInherited";
  private static final String QUICK = "-XX:CompilationMode=quick-only";

  @Test
  void shouldNotTakeTheOptimisingCompilerFromMeasuringJvms() {
    assertEquals(
        List.of("-ea", "-Xmx1g"),
        JavaCommand.withoutPlanning(List.of("-ea", MARK, QUICK, "-Xmx1g")));
  }

  @Test
  void shouldNotDropTheSameFlagIfTheUserGaveIt() {
    assertEquals(List.of(QUICK), JavaCommand.withoutPlanning(List.of(QUICK)));
    assertEquals(List.of(QUICK), JavaCommand.withoutPlanning(List.of(QUICK, MARK, QUICK)));
  }
}
