package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.RunStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** A report is in English, whatever language the machine speaks. */
@ResourceLock(Resources.LOCALE)
@Tag("deep")
class LocaleTest {
  private final Locale before = Locale.getDefault();

  @TempDir Path folder;

  @AfterEach
  void giveTheLocaleBack() {
    Locale.setDefault(before);
  }

  @Test
  void shouldGiveTheSameBytesUnderEveryLocale() throws IOException {
    Path everything = SampleRun.everything(folder.resolve("everything"));
    Path quorums = QuorumRun.everything(folder.resolve("quorums"));
    Path lacking =
        SampleRun.at(folder.resolve("lacking"))
            .commit("sync", Guarantee.POWER_LOSS, 1, 0, 1_234, 300_000, 1)
            .offered("group", Guarantee.POWER_LOSS, 40_000, 20_000)
            .written(RunStatus.FAILED, "1 of 2 observations failed");
    for (List<Path> runs : List.of(List.of(quorums), List.of(lacking, everything))) {
      byte[] english = written(runs, Locale.ENGLISH);
      for (String tag : List.of("de-DE", "ar-EG-u-nu-arab")) {
        Locale other = Locale.forLanguageTag(tag);
        assertNotEquals("1,234", String.format(other, "%,d", 1_234));
        assertArrayEquals(english, written(runs, other), tag + " " + runs);
      }
    }
  }

  private byte[] written(List<Path> runs, Locale locale) throws IOException {
    Locale.setDefault(locale);
    Path file = folder.resolve("page.html");
    Report.write(runs, file);
    return Files.readAllBytes(file);
  }
}
