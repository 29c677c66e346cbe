package org.ackmark.results.systems;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;

/**
 * All measurements of a system with one setting. Immutable.
 *
 * @param costs at most one cost
 * @param losses one for each file system that was tested
 */
public record MeasuredSetting(
    String system, String setting, List<SettingCost> costs, List<SettingLoss> losses) {
  public MeasuredSetting {
    costs = List.copyOf(costs);
    losses = List.copyOf(losses);
  }

  static MeasuredSetting of(SettingLoss loss) {
    return new MeasuredSetting(loss.system(), loss.setting(), List.of(), List.of(loss));
  }

  static MeasuredSetting of(SettingCost cost) {
    return new MeasuredSetting(cost.system(), cost.setting(), List.of(cost), List.of());
  }

  MeasuredSetting and(MeasuredSetting other) {
    return new MeasuredSetting(
        system,
        setting,
        Stream.concat(costs.stream(), other.costs.stream()).toList(),
        Stream.concat(losses.stream(), other.losses.stream()).toList());
  }

  public Optional<SettingCost> cost() {
    return costs.stream().findFirst();
  }

  public Optional<SettingLoss> loss(String fileSystem) {
    return losses.stream().filter(each -> each.fileSystem().equals(fileSystem)).findFirst();
  }

  public boolean isBeyondDocumented() {
    return losses.stream().anyMatch(SettingLoss::isBeyondDocumented);
  }

  /** Returns whether a result predates the recording of setups, and so used older drivers. */
  public boolean hasOlderResults() {
    return costs.stream().anyMatch(each -> each.setup() == null)
        || losses.stream().anyMatch(each -> each.setup() == null);
  }

  /** Returns the cost and the losses in a sentence, without the names. */
  public String sentence() {
    List<String> parts = new ArrayList<>();
    cost()
        .ifPresent(each ->
            parts.add(
                "%s commits/s of one client, p99 %s"
                    .formatted(
                        Quantities.rate(each.commitsPerSecond()),
                        Quantities.time(each.latency().p99Ns()))));
    if (!losses.isEmpty()) {
      parts.add(
          "lost when the power was cut: "
              + losses.stream()
                  .map(each -> each.shortly() + " on " + each.fileSystem())
                  .collect(Collectors.joining(", ")));
    }
    if (hasOlderResults()) {
      parts.add("measured with older drivers and adapters");
    }
    return String.join("; ", parts);
  }
}
