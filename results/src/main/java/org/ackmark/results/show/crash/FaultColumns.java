package org.ackmark.results.show.crash;

import java.util.List;
import java.util.function.Function;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.judge.systems.SettingLossText;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * The columns of {@link SystemsTable} that show data loss after a full disk, an I/O error or a
 * device stall. Pure.
 */
final class FaultColumns {
  static final List<CrashClass> FAULTS = List.of(CrashClass.FULL, CrashClass.EIO, CrashClass.STALL);
  private static final String NOT_TRIED = "not tried";

  private FaultColumns() {}

  /**
   * Returns a table of the settings that met a fault. The terminal has no room for these columns
   * beside the others.
   */
  static Document document(
      List<MeasuredSetting> settings,
      Function<MeasuredSetting, String> name,
      Function<SettingLoss, String> cell) {
    List<MeasuredSetting> tried = settings.stream().filter(s -> !s.faults().isEmpty()).toList();
    if (tried.isEmpty()) {
      return new Document()
          .paragraph("A full disk, a failed write or flush, and a stall: " + NOT_TRIED + ".");
    }
    Columns<MeasuredSetting> columns = Columns.of(tried).text("lost after a fault", name);
    FAULTS.forEach(fault ->
        columns.number(fault.label(), each -> each.after(fault).map(cell).orElse(NOT_TRIED)));
    Document text = new Document().table(columns);
    return tried.size() < settings.size()
        ? text.paragraph("The other settings: " + NOT_TRIED + ".")
        : text;
  }

  /** Returns a cell with its runs and file systems: {@code none (30 runs) on ext4}. */
  static String withRuns(MeasuredSetting setting, CrashClass fault) {
    return setting
        .after(fault)
        .map(loss -> SettingLossText.shortly(loss) + " on " + loss.fileSystem())
        .orElse(NOT_TRIED);
  }
}
