package org.ackmark.results.show.crash;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.SettingCost;
import org.ackmark.results.judge.systems.Setup;

/** Describes the version, workload and settings with which a storage system was measured. Pure. */
final class SetupText {
  private SetupText() {}

  /** Returns the description, which names the columns if they were not all measured alike. */
  static String of(MeasuredSetting row) {
    Map<String, List<String>> columns = new LinkedHashMap<>();
    row.costs().forEach(cost -> add(columns, cost.version(), cost.setup(), "commits/s"));
    row.losses().forEach(loss -> add(columns, loss.version(), loss.setup(), loss.fileSystem()));
    String setups =
        columns.size() == 1
            ? sentences(
                row.cost().isPresent()
                    ? row.costs().getFirst().setup()
                    : row.losses().getFirst().setup())
            : columns.entrySet().stream()
                .map(each -> "For " + String.join(", ", each.getValue()) + ": " + each.getKey())
                .collect(Collectors.joining(" "));
    String workload = row.cost().map(SettingCost::workload).orElse(null);
    return (sentence("A commit", workload) + setups).strip();
  }

  private static void add(
      Map<String, List<String>> columns, String version, Setup setup, String column) {
    String text = ("version " + version + ". " + sentences(setup)).strip();
    columns.computeIfAbsent(text, _ -> new ArrayList<>()).add(column);
  }

  private static String sentences(Setup setup) {
    return setup == null
        ? "Its setup was not recorded."
        : sentence("Other settings", setup.settings()) + sentence("Added by Ackmark", setup.adds());
  }

  private static String sentence(String what, String text) {
    return text == null ? "" : what + ": " + text.replaceFirst("\\.$", "") + ". ";
  }
}
