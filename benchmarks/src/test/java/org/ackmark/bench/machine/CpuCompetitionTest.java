package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuCompetitionTest {
  @TempDir Path root;

  private void write(String name, String text) throws IOException {
    Path file = root.resolve("proc").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void count(String cpu0, String cpu1, int userTicks, long runningMs, long waitingMs)
      throws IOException {
    write("stat", "cpu  1 1 1 1\ncpu0 " + cpu0 + "\ncpu1 " + cpu1 + "\nintr 5");
    write("7/stat", "7 (a) b) S 1 1 1 0 -1 0 0 0 0 0 " + userTicks + " 0 0 0");
    write("7/task/8/schedstat", runningMs * 1_000_000 + " " + waitingMs * 1_000_000 + " 1");
  }

  private CpuCompetition start(String allowed) throws IOException {
    write("self/status", "Name:\tjava\nCpus_allowed_list:\t" + allowed);
    count("0", "0", 0, 0, 0);
    return new CpuCompetition(KernelFiles.under(root), List.of(7L));
  }

  /** Windows of 250 ms. A CPU's ticks are user, nice, system, idle, iowait, irq, softirq, steal. */
  @ParameterizedTest
  @CsvSource({
    "three loops on our CPU, 0,   25,               0 0 0 25,      6,  60, 190, 70",
    "one loop on two CPUs,   0-1, 25,               15 0 10,      20, 300, 900, 38",
    "our own threads,        0-1, 25,               25,           49, 500, 900,  0",
    "the kernel's work,      0-1, 10 0 10 0 0 2 3,  10 0 15,      20, 300, 900,  0",
    "steal,                  0,   10 0 0 0 0 0 0 15, 25,          10, 100, 150,  0",
    "a loop on another CPU,  0,   25,               25,           25, 250, 900,  0",
    "an idle CPU,            0-1, 25,               0 0 0 15 10,   5,  50, 200,  0",
    "no thread waited,       0-1, 25,               25,           25, 250,   0,  0"
  })
  void shouldCountOnlyOthersThatMadeOurThreadsWait(
      String what,
      String allowed,
      String cpu0,
      String cpu1,
      int userTicks,
      long runningMs,
      long waitingMs,
      double percent)
      throws IOException {
    CpuCompetition competition = start(allowed);
    count(cpu0, cpu1, userTicks, runningMs, waitingMs);
    assertEquals(percent, competition.percent().orElseThrow(), 1, what);
  }

  @Test
  void shouldNotBlameOthersForTheTimeOfAnOwnProcessThatEnded() throws IOException {
    CpuCompetition competition = start("0,1");
    count("25", "25", 50, 500, 900);
    Files.delete(root.resolve("proc/7/stat"));
    assertEquals(Optional.empty(), competition.percent());
  }

  @Test
  void shouldFindNodesThatAnotherProcessStarted() throws IOException {
    write("7/cmdline", "java\0-jar\0ackmark.jar\0quorum\0node\0--for-one-run\0");
    write("9/cmdline", "java\0-jar\0ackmark.jar\0quorum\0run\0");
    assertEquals(List.of(7L), CpuCompetition.nodes(KernelFiles.under(root)).toList());
  }
}
