package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.ToolException.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every sleep here outlasts the test's own timeout, so a test that waits for one fails. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ToolTest {
  private static final Duration SHORT = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofMinutes(10);

  /** Starts a child and a grandchild, then writes the IDs of all three processes to a file. */
  private static final String TREE =
      "sh -c 'sleep 100 & echo $PPID $$ $! >new; mv new pids; wait' & wait";

  @TempDir Path folder;

  private Tool shell(String script, Duration timeout) {
    return Tool.of(List.of("sh", "-c", script), timeout).in(folder);
  }

  private static ToolException assertFails(Reason reason, Tool tool) {
    ToolException failure = assertThrows(ToolException.class, tool::run);
    assertEquals(reason, failure.reason(), failure::getMessage);
    return failure;
  }

  @Test
  void shouldReturnBothStreamsInOrder() throws Exception {
    assertEquals("a\nb\nc\n", shell("echo a; echo b >&2; echo c", LONG).run());
  }

  @Test
  void shouldPassDirectoryAndEnvironment() throws Exception {
    Tool tool = shell("pwd -P; echo $WORD", LONG).with(Map.of("WORD", "set"));
    assertEquals(folder.toRealPath() + "\nset\n", tool.run());
  }

  @Test
  void shouldReportAnExitCodeWithTheOutput() {
    ToolException failure = assertFails(Reason.EXIT_CODE, shell("echo no >&2; exit 3", LONG));
    assertEquals("sh -c echo no >&2; exit 3: no", failure.getMessage());
    assertEquals("no\n", failure.output());
  }

  @Test
  void shouldNameAMissingProgram() {
    String missing = folder.resolve("missing").toString();
    ToolException failure = assertFails(Reason.NOT_STARTED, Tool.of(List.of(missing), LONG));
    assertTrue(failure.getMessage().contains(missing), failure::getMessage);
  }

  @Test
  void shouldNotBlockAToolThatReadsItsInput() throws Exception {
    assertEquals("end\n", shell("cat; echo end", LONG).run());
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec sleep 100", "exec sleep 100 >&- 2>&-", "while :; do echo; done"})
  void shouldKillAToolAtItsTimeLimit(String script) {
    assertEquals(
        "'sh -c " + script + "' did not finish within 100ms and was killed",
        assertFails(Reason.KILLED, shell(script, SHORT)).getMessage());
  }

  @Test
  @Tag("deep")
  void shouldKillAllDescendantsAtTheTimeLimit() throws Exception {
    // The limit leaves a busy machine time to start the whole tree.
    assertFails(Reason.KILLED, shell(TREE, Duration.ofSeconds(5)));
    awaitEndOfTree();
  }

  @Test
  void shouldNotWaitForAChildThatKeepsThePipe() throws Exception {
    long child = Long.parseLong(shell("sleep 100 & echo $!; sleep 0.05", LONG).run().strip());
    assertTrue(isRunning(child));
    ProcessHandle.of(child).orElseThrow().destroyForcibly();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ">&2"})
  void shouldReadMoreThanAPipeHolds(String stream) throws Exception {
    assertEquals(1_000_000, shell("head -c 1000000 /dev/zero " + stream, LONG).run().length());
  }

  /** The child ends by SIGPIPE once the pipe is closed. */
  @Test
  void shouldNotWaitForAChildThatWritesWithoutEnd() throws Exception {
    assertTrue(
        shell("echo first; while echo more; do :; done &", LONG).run().startsWith("first\n"));
  }

  @Test
  void shouldNotBlockOnDiscardedErrors() throws Exception {
    Tool tool = shell("head -c 1000000 /dev/zero >&2; echo end", LONG).discardingErrors();
    assertEquals("end\n", tool.run());
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "yes >&2"})
  void shouldKillAToolThatWritesWithoutEnd(String script) {
    ToolException failure = assertFails(Reason.KILLED, shell(script, LONG));
    assertEquals(
        "'sh -c " + script + "' printed more than 16MiB and was killed", failure.getMessage());
    assertTrue(failure.output().length() < 2 * Tool.MAX_OUTPUT_BYTES);
  }

  @Test
  void shouldKillAllDescendantsWhenInterrupted() throws Exception {
    FutureTask<String> run = new FutureTask<>(shell(TREE, LONG)::run);
    Thread caller = Thread.ofPlatform().start(run);
    while (!Files.exists(pids())) {
      Thread.sleep(5);
    }
    caller.interrupt();
    assertInstanceOf(
        InterruptedException.class, assertThrows(ExecutionException.class, run::get).getCause());
    awaitEndOfTree();
  }

  @Test
  void shouldKeepTheInterruptStatusWhenRunAsIo() {
    Thread.currentThread().interrupt();
    assertThrows(InterruptedIOException.class, shell("exec sleep 100", LONG)::runAsIo);
    assertTrue(Thread.interrupted());
  }

  @Test
  void shouldRejectAnEmptyCommandAndAZeroTimeout() {
    assertThrows(IllegalArgumentException.class, () -> Tool.of(List.of(), LONG));
    assertThrows(IllegalArgumentException.class, () -> shell("true", Duration.ZERO));
  }

  @Test
  void shouldReportTheLastLineOfAFailedBuildStep() {
    String script = "echo first; echo $JAVA_HOME; echo; exit 1";
    assertEquals(
        "sh -c failed in " + folder + ": " + System.getProperty("java.home"),
        assertThrows(UsageException.class, () -> BuildStep.run(folder, "sh", "-c", script))
            .getMessage());
  }

  private Path pids() {
    return folder.resolve("pids");
  }

  private void awaitEndOfTree() throws IOException, InterruptedException {
    List<String> pids = List.of(Files.readString(pids()).strip().split(" "));
    assertEquals(3, pids.size());
    for (String pid : pids) {
      while (isRunning(Long.parseLong(pid))) {
        Thread.sleep(5);
      }
    }
  }

  /** A zombie, which a container may never reap, has no command. */
  private static boolean isRunning(long pid) {
    return ProcessHandle.of(pid).flatMap(process -> process.info().command()).isPresent();
  }
}
