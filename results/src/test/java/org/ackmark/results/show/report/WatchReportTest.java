package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.show.export.Format;
import org.ackmark.results.show.watch.SampleWatch;
import org.ackmark.results.show.watch.WatchText;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchReportTest {
  private static final String JSON = JsonText.pretty(SampleWatch.postgres().result());

  @TempDir Path folder;

  private Path stored(String json) throws IOException {
    Files.writeString(folder.resolve(WatchResult.FILE), json);
    return folder;
  }

  private ParsedPage page(SampleWatch watch) throws IOException {
    return ParsedPage.of(stored(JsonText.pretty(watch.result())));
  }

  private String refusal(String json) throws IOException {
    Path watch = stored(json);
    return assertThrows(ResultsException.class, () -> ParsedPage.of(watch)).shortMessage();
  }

  @Test
  void shouldReadWhatWasWritten() throws IOException {
    assertEquals(SampleWatch.postgres().result(), WatchResult.read(stored(JSON)));
  }

  @Test
  void shouldStayReadableOnAMachineThatIsNamedLikeALabel() throws IOException {
    Redactor redactor = Redactor.standard().hidingName("sync", "host").hidingName("names", "user");
    WatchResult result = SampleWatch.postgres().result();
    assertEquals(
        result.slowest(), WatchResult.read(stored(JsonText.pretty(result, redactor))).slowest());
  }

  @Test
  void shouldAnswerBeforeTheTimeLine() throws IOException {
    ParsedPage page = page(SampleWatch.postgres());
    String header = page.all("header").findFirst().orElseThrow().getTextContent();
    assertTrue(header.contains("pg_wal/*: 2,900 syncs/s"), header);
    assertEquals(
        List.of("timeline", "moments", "files", "renames", "unseen"),
        page.all("section").map(section -> section.getAttribute("id")).toList());
    assertTrue(
        ParsedPage.cells(page.byId("moments").orElseThrow())
            .containsAll(List.of("12:00:12.345", "UTC")));
  }

  @Test
  void shouldMarkEveryMomentEvenOfAFileThatIsNotDrawn() throws IOException {
    var drawing = page(SampleWatch.postgres()).all("svg").findFirst().orElseThrow();
    assertEquals(
        List.of("1", "3", "2", "4"),
        ParsedPage.within(drawing, "text")
            .filter(text -> text.getAttribute("class").equals("moment-number"))
            .map(text -> text.getTextContent())
            .toList());
    assertEquals("7.00 ms at 2.00 s: unlink of old.tmp", ParsedPage.tooltips(drawing).getLast());
  }

  @Test
  void shouldKeepNamesAsText() throws IOException {
    ParsedPage page = page(SampleWatch.named("\"><img src=x>\u001b"));
    assertEquals(0, page.all("img").count());
    assertTrue(page.words().contains("\"><img src=x>"));
    assertTrue(page.words().contains("The kernel dropped 1,234 trace events"));
  }

  @Test
  void shouldDrawNothingForAProgramThatWroteNothing() throws IOException {
    ParsedPage page = page(new SampleWatch("idle"));
    assertEquals(0, page.all("section").count());
    assertTrue(page.words().contains("idle wrote no file"));
  }

  @Test
  void shouldRefuseAWatchBesideAnother() throws IOException {
    List<Path> two = List.of(folder.resolve("run"), stored(JSON));
    Path file = folder.resolve(Report.FILE_OF_TWO);
    var refusal = assertThrows(ResultsException.class, () -> Report.write(two, file));
    assertTrue(refusal.problem().contains("side by side"), refusal.problem());
    assertFalse(Files.exists(file));
  }

  @Test
  void shouldRefuseAnotherMajorVersionButReadANewerMinorOne() throws IOException {
    String current = '"' + SchemaVersion.CURRENT.toString() + '"';
    assertEquals(
        "watch.json: schemaVersion 2.0 is not supported; this release reads only 1.x",
        refusal(JSON.replace(current, "\"2.0\"")));
    stored(JSON.replace(current, "\"1.99\", \"later\": 1"));
    assertEquals("postgres", WatchResult.read(folder).program());
  }

  @Test
  void shouldRefuseADamagedFileInOneLine() throws IOException {
    assertTrue(refusal(JSON.substring(0, JSON.length() / 2)).startsWith("watch.json"));
    String json = JsonText.pretty(SampleWatch.named("wal").result());
    for (String field :
        List.of("program", "startedAt", "ending", "name", "kind", "method", "waited", "cause")) {
      Matcher value = Pattern.compile("(\"" + field + "\": )\"[^\"]*\"").matcher(json);
      String message = refusal(value.replaceFirst("$1null"));
      assertTrue(message.contains(field + " is missing"), message);
    }
  }

  @Test
  void shouldPrintAStoredWatchAgain() throws IOException {
    List<Printout> watch = List.of(Printout.read(stored(JSON), false));
    TableStyle style = TableStyle.plain();
    assertEquals(
        WatchText.document(SampleWatch.postgres().result()).render(style),
        Format.TEXT.print(watch, style).text());
    assertTrue(Format.CSV.print(watch, style).text().contains(",pg_wal/*,"));
  }
}
