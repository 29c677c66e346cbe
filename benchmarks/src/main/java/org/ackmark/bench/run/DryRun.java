package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.TableStyle;

/**
 * Renders the output of {@code --dry-run}: the planned measurements, estimated duration and bytes
 * written. Has no side effects.
 */
final class DryRun {
  private static final int SCREEN = 40;

  private DryRun() {}

  /**
   * Returns the total, the notes of the profile, and the list of observations if it has at most 40
   * or {@code all} is true.
   */
  static String text(RunPlan plan, boolean all) {
    List<PlannedObservation> planned = plan.schedule().observations();
    List<String> lines = new ArrayList<>();
    if (!all && planned.size() > SCREEN) {
      lines.add("--list shows every observation");
    } else {
      Columns<PlannedObservation> columns =
          Columns.of(planned)
              .number("block", each -> Quantities.number(each.block() + 1))
              .number("position", each -> Quantities.number(each.position() + 1))
              .text("observation", each -> each.point().id());
      if (planned.stream().anyMatch(each -> each.arm() != null)) {
        columns.text("arm", each -> each.arm() == null ? "" : each.arm());
      }
      lines.addAll(columns.lines(TableStyle.plain()));
    }
    return total(plan) + joined(lines);
  }

  /** Returns the total and the notes of the profile. */
  private static String total(RunPlan plan) {
    return joined(List.of(plan.summary())) + joined(new PlanNotes(plan).all());
  }

  private static String joined(List<String> lines) {
    return lines.stream().map(line -> line + System.lineSeparator()).collect(Collectors.joining());
  }

  static String json(RunPlan plan) {
    List<Map<String, Object>> observations =
        plan.schedule().observations().stream().map(DryRun::entry).toList();
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("profileName", plan.profile().name());
    tree.put("seed", plan.schedule().seed());
    tree.put("timeNs", plan.estimate().timeNs());
    tree.put("maxBytes", plan.estimate().maxBytes());
    tree.put("likelyBytes", plan.estimate().likelyBytes());
    tree.put("observations", observations);
    return JsonText.pretty(tree);
  }

  private static Map<String, Object> entry(PlannedObservation planned) {
    Map<String, Object> entry = new LinkedHashMap<>();
    entry.put("block", planned.block());
    entry.put("position", planned.position());
    entry.put("benchmark", planned.point().benchmark().label());
    entry.put("variant", planned.point().log().name());
    entry.putAll(planned.point().parameters());
    if (planned.arm() != null) {
      entry.put("arm", planned.arm());
    }
    return entry;
  }
}
