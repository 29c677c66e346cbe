package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Observation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CostBlocksIT {
  private static final String LOOP =
      "i=0; while i=$((i + 1)); do %s echo begin $i put k $i; echo ack $i; %s done";

  @TempDir Path folder;

  private Driver driver(String name, String run) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve(name), "case $1 in run) " + run + ";; check) echo end 0;; esac");
    return Driver.of("sh " + file, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG);
  }

  private CostBlocks against(Driver base) throws IOException {
    return new CostBlocks(driver("new", LOOP.formatted("", "")), Optional.of(base), 2, 10_000_000);
  }

  @Test
  void shouldPairBuildsThatDifferInNameAndConcurrency() throws Exception {
    Driver old = driver("old", LOOP.formatted("echo begin x put x $i;", "echo ack x;"));
    List<Observation> all = new ArrayList<>();

    Observation sum = against(old).measure(folder.resolve("files"), all::add);

    assertEquals(
        List.of(
            "base 2.0",
            "candidate 1.0",
            "base-again 2.0",
            "base-again 2.0",
            "base 2.0",
            "candidate 1.0"),
        all.stream().map(o -> o.arm() + " " + o.metrics().get("maxInFlight")).toList());
    assertEquals(List.of(sum.point()), all.stream().map(Observation::point).distinct().toList());
    assertEquals(all.get(1).durationNs() + all.get(5).durationNs(), sum.durationNs());
  }

  @Test
  void shouldNotBlameTheCandidateForABrokenBase() throws Exception {
    CostBlocks blocks = against(driver("old", "exit 7"));
    UsageException e =
        assertThrows(UsageException.class, () -> blocks.measure(folder.resolve("files"), _ -> {}));
    assertTrue(e.getMessage().startsWith("--against: "), e.getMessage());
  }
}
