package org.ackmark.results.judge.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasuredSystemsTest {
  @TempDir private Path folder;

  @Test
  void shouldReadWhatWasWritten() {
    SettingLoss loss = SystemsSamples.without("flush = always", 2);
    MeasuredSystems.write(folder, loss, Redactor.standard());
    assertEquals(
        new MeasuredSystems(List.of(loss), List.of(), List.of(), Map.of()),
        MeasuredSystems.in(List.of(folder, folder.resolve("missing"))));
  }

  @Test
  void shouldRedactThePathOfTheFolder() throws IOException {
    SettingLoss loss =
        new SettingLoss(
            "Ledger",
            "a = b",
            "ext4",
            SystemsSamples.NOTHING,
            "2.1",
            "Linux 6.18",
            "0.1.0",
            "ackmark crash --replay " + folder.resolve("failed/power-1.gz"),
            List.of(),
            List.of(),
            List.of(),
            Setup.UNSTATED,
            null,
            null);
    MeasuredSystems.write(folder, loss, Redactor.standard());
    String text =
        Files.readString(MeasuredSystems.lossFile(folder, "Ledger", "a = b", "ext4", null));
    assertTrue(text.contains("--replay <out>/failed/power-1.gz"), text);
  }

  @Test
  void shouldNameAFileThatIsCutOffAndReadTheOthers() throws IOException {
    MeasuredSystems.write(folder, SystemsSamples.without("flush = always", 2), Redactor.standard());
    MeasuredSystems.write(folder, SystemsSamples.without("flush = never", 2), Redactor.standard());
    Path file = MeasuredSystems.lossFile(folder, "Ledger", "flush = always", "ext4", null);
    String text = Files.readString(file);
    Files.writeString(file, text.substring(0, text.length() / 2));
    MeasuredSystems read = MeasuredSystems.in(List.of(folder));
    assertEquals(List.of(file), List.copyOf(read.unreadable().keySet()));
    assertEquals(
        List.of("flush = never"), read.losses().stream().map(SettingLoss::setting).toList());
  }
}
