package org.ackmark.bench.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.ackmark.bench.process.TerminalSize;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunConsoleTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final TerminalSize USUAL = new TerminalSize(80, 24);
  private static final TableStyle ASCII = TableStyle.plain().withWidth(80).ascii();

  private final AtomicLong clockNs = new AtomicLong();

  private static RunConsole on(Screen screen, TerminalSize assumed) {
    return new RunConsole(screen.stream(), ASCII, new LiveArea(screen.stream(), assumed));
  }

  /** Returns rows of 70 columns. */
  private static Document figures(String name, int rows) {
    Document text = new Document();
    IntStream.range(0, rows).forEach(row -> text.line("%-62s%5s µs".formatted(name, row)));
    return text;
  }

  /** Shows two blocks with a note between them, and ends the run. */
  private void run(RunConsole console) {
    console.notes().println("plan");
    ProgressLine progress = new ProgressLine(console, 2, 2.0 * SECOND_NS, clockNs::get);
    for (int block = 1; block <= 2; block++) {
      progress.begin("x".repeat(200));
      progress.endWithinBlock("group", "5 µs");
      console.showFigures(figures("block " + block, 18));
      progress.endBlock("block " + block);
      progress.note("note");
      progress.pause("probing");
    }
    console.end();
  }

  @Test
  void newFiguresLeaveNoLineOfTheOldOnes() {
    Screen screen = new Screen(USUAL);
    RunConsole console = on(screen, USUAL);
    ProgressLine progress = new ProgressLine(console, 4, 400.0 * SECOND_NS, clockNs::get);
    console.showFigures(figures("old", 3));
    progress.begin("a long title");
    clockNs.set(30 * SECOND_NS);
    progress.endWithinBlock("sync", "5 µs");
    console.showFigures(figures("new", 1));
    progress.endBlock("block 1");
    progress.begin("group");

    assertEquals(
        List.of(
            "[######------------------] ~1m30s left | last: 5 us",
            "group",
            "",
            "new" + " ".repeat(63) + "0 us"),
        screen.lines());
  }

  @ParameterizedTest
  @CsvSource({"80,24", "70,21", "80,12", "40,24", "10,2", "4,1"})
  void nothingButNotesStaysOnTerminalOfAnySize(int columns, int lines) {
    TerminalSize size = new TerminalSize(columns, lines);
    Screen screen = new Screen(size);

    run(on(screen, size));

    assertEquals(List.of("plan", "note", "note"), screen.lines());
  }

  @Test
  void terminalThatBecameNarrowerKeepsNoProgress() {
    Screen screen = new Screen(new TerminalSize(30, 24));

    run(on(screen, USUAL));

    assertEquals(List.of("plan", "note", "note"), screen.lines());
  }

  @Test
  void tableTallerThanTheScreenWouldStay() {
    Screen screen = new Screen(new TerminalSize(80, 12));

    run(on(screen, USUAL));

    assertTrue(screen.lines().size() > 3, "the emulated screen must notice what scrolls away");
  }

  @Test
  void lowTerminalSaysThatRowsAreMissing() {
    TerminalSize size = new TerminalSize(80, 12);
    Screen screen = new Screen(size);
    RunConsole console = on(screen, size);
    console.showFigures(figures("row", 18));

    console.overwrite("status");

    assertEquals("(9 more lines)", screen.lines().getLast());
  }

  @Test
  void logGetsOnlyTheFirstFiguresAndNoEscapes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    run(new RunConsole(new PrintStream(bytes, true, UTF_8), ASCII, null));

    String log = bytes.toString(UTF_8);
    assertTrue(log.matches("[ -~\\n]*"), log);
    assertEquals(18, log.lines().filter(line -> line.endsWith(" us")).count(), log);
    assertTrue(log.contains("block 2 done, ~0s left"), log);
  }

  @Test
  void barDoesNotStandStillInWarmUpOrAfterTheLastObservation() {
    Screen screen = new Screen(USUAL);
    ProgressLine progress =
        new ProgressLine(on(screen, USUAL), 1, 10.0 * SECOND_NS, clockNs::get)
            .precededBy(10 * SECOND_NS)
            .followedBy(20 * SECOND_NS);

    assertEquals("[###---------------------] ~35s left", barAt(5, progress, screen));
    clockNs.set(10 * SECOND_NS);
    progress.restartClock();
    clockNs.set(20 * SECOND_NS);
    progress.endWithinBlock("group", "fast");
    assertEquals("[##################------] ~10s left", barAt(30, progress, screen));
    assertEquals("[#######################-]", barAt(50, progress, screen));
  }

  @Test
  void searchOfUnknownLengthIsMeasuredAgainstItsBudget() {
    Screen screen = new Screen(USUAL);
    ProgressLine progress = new ProgressLine(on(screen, USUAL), 0, 60.0 * SECOND_NS, clockNs::get);

    assertEquals("[############------------] up to ~30s left", barAt(30, progress, screen));
  }

  private String barAt(long second, ProgressLine progress, Screen screen) {
    clockNs.set(second * SECOND_NS);
    progress.pause("waiting");
    return screen.lines().getFirst().replaceFirst(" [|] last: .*", "");
  }
}
