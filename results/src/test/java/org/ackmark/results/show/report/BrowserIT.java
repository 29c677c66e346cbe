package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.machines.DiskRun;
import org.ackmark.results.judge.machines.Machines;
import org.ackmark.results.judge.machines.MachinesReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens reports in a headless browser, from a file, as a reader would. */
class BrowserIT {
  private static final List<String> NAMES =
      List.of("chromium", "chromium-browser", "google-chrome");

  @TempDir Path folder;
  private Path browser;

  private record Visit(String page, String console) {}

  @BeforeEach
  void findBrowser() {
    Optional<Path> found =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(found.isPresent(), "none of " + NAMES + " is in PATH: the page was not opened");
    browser = found.get();
  }

  @Test
  void shouldOpenWithoutConsoleMessages() throws Exception {
    Path run = SampleRun.everything(folder.resolve("run"));
    Path page = run.resolve(Report.FILE);
    Report.write(List.of(run), page);
    Visit visit = visit(page);
    assertEquals("", visit.console);
    assertTrue(visit.page.contains("Theme: auto"), "the script did not run");
  }

  @Test
  void shouldOpenTwoRunsWithoutConsoleMessages() throws Exception {
    Path run = SampleRun.everything(folder.resolve("a"));
    Path other = SampleRun.many(folder.resolve("b"), 20);
    Path page = run.resolve(Report.FILE_OF_TWO);
    Report.write(List.of(run, other), page);
    assertEquals("", visit(page).console);
  }

  /** A click needs a script, which the page's policy would not let run. */
  @Test
  void shouldSortDisksAndKeepThoseWithoutAValueLast() throws Exception {
    DiskRun.at(folder.resolve("disks/unknown")).commits("group", 64, 9_000).written();
    DiskRun.fast(folder.resolve("disks/slow"), 1_000);
    DiskRun.fast(folder.resolve("disks/fast"), 2_000);
    MachinesReader reader = new MachinesReader();
    reader.add(null, folder.resolve("disks"));
    String text = MachinesPage.render(Machines.of(reader.disks(), Map.of()), "0.1.0");
    String clicks =
        """
        <script>
        const button = [...document.querySelectorAll("th button")].find((b) => b.textContent.endsWith("at 1"));
        const hosts = () => [...document.querySelectorAll(".ranked th[scope=row]")].map((h) => h.textContent);
        button.click();
        const rising = hosts();
        button.click();
        document.title = [...rising, ...hosts()].join(" ");
        </script></body>\
        """;
    Path page = folder.resolve("disks.html");
    Files.writeString(
        page, text.replaceFirst("<meta http-equiv=[^>]*>", "").replace("</body>", clicks));
    String shown = visit(page).page;
    assertTrue(shown.contains("<title>slow fast unknown fast slow unknown</title>"), shown);
  }

  /** A frame stands in for the screen, because a window is at least 500 pixels wide. */
  @Test
  void shouldShowTheWholePictureOnTheFirstScreenOfALaptopAndAPhone() throws Exception {
    Path run = TwelveRows.at(folder.resolve("run"));
    Path page = run.resolve(Report.FILE);
    Report.write(List.of(run), page);
    String measure =
        """
        <script>
        const fits = (width, height) => {
          const frame = Object.assign(document.createElement("iframe"), { width, height });
          const html = document.documentElement.outerHTML.replace(/<script.*/s, "");
          document.body.append(frame);
          const inner = frame.contentDocument;
          inner.write("<!DOCTYPE html>" + html);
          inner.close();
          inner.querySelectorAll("details").forEach((each) => (each.open = true));
          const cells = [...inner.querySelectorAll(".tradeoffs td")].map((td) => td.getBoundingClientRect());
          return inner.documentElement.scrollWidth <= width
            && cells.filter((at) => at.width > 40 && at.bottom <= height).length === 12 * 5;
        };
        document.title = [fits(1280, 720), fits(390, 844), fits(390, 400)].join(" ");
        </script></body>\
        """;

    assertEquals("true true false", titleAfter(measure, page));
  }

  @Test
  void shouldUnfoldForALinkAndForPrinting() throws Exception {
    Path run = WidestRun.at(folder.resolve("run"));
    Path page = run.resolve(Report.FILE);
    Report.write(List.of(run), page);
    String clicks =
        """
        <script>
        const unfolded = (id) => document.getElementById(id).parentNode.open;
        const before = unfolded("conditions");
        document.querySelector(".subtitle a").click();
        const after = (event) => dispatchEvent(new Event(event)) && unfolded("tables");
        document.title = [before, unfolded("conditions"), after("beforeprint"), after("afterprint")].join(" ");
        </script></body>\
        """;

    assertEquals("false true true false", titleAfter(clicks, page));
  }

  private String titleAfter(String script, Path page) throws Exception {
    String text = Files.readString(page);
    Files.writeString(
        page, text.replaceFirst("<meta http-equiv=[^>]*>", "").replace("</body>", script));
    return visit(page).page.replaceFirst("(?s).*?<title>(.*?)</title>.*", "$1");
  }

  @Test
  void shouldDetectAForeignScript() throws Exception {
    Path run = SampleRun.many(folder.resolve("run"), 2);
    Path page = run.resolve(Report.FILE);
    Report.write(List.of(run), page);
    String text = Files.readString(page);
    Files.writeString(page, text.replace("</main>", "<script>document.title='x'</script></main>"));
    Visit visit = visit(page);
    assertTrue(visit.console.contains("Content Security Policy"), visit.console);
    assertFalse(visit.page.contains("<title>x</title>"), "a foreign script ran");
  }

  private Visit visit(Path page) throws IOException, InterruptedException {
    Path dom = folder.resolve("dom");
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(
                browser.toString(),
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--window-size=1280,900",
                "--user-data-dir=" + folder.resolve("profile"),
                "--enable-logging=stderr",
                "--dump-dom",
                page.toUri().toString())
            .redirectOutput(dom.toFile())
            .redirectError(log.toFile())
            .start();
    assertEquals(0, process.waitFor());
    String console =
        Files.readString(log, StandardCharsets.UTF_8)
            .lines()
            .filter(line -> line.contains(":CONSOLE"))
            .reduce("", (a, b) -> a + b + "\n");
    return new Visit(Files.readString(dom, StandardCharsets.UTF_8), console);
  }
}
