package org.ackmark.results.judge.systems;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashClass;

/**
 * All performance and crash test results for one durability setting of a storage system. Immutable.
 *
 * @param costs the performance result, as a list with at most one element
 * @param losses the power-loss test results, one per file system
 * @param faults the disk-fault test results, one per combination of fault and file system
 */
public record MeasuredSetting(
    String system,
    String setting,
    List<SettingCost> costs,
    List<SettingLoss> losses,
    List<SettingLoss> faults) {
  /** The programs that show the known loss of H2 show none with 2.6.260. */
  private static final Pattern H2_SINCE_2_6 =
      Pattern.compile("MVStore (2\\.([6-9]|\\d\\d)|[3-9])\\..*");

  public MeasuredSetting {
    costs = List.copyOf(costs);
    losses = List.copyOf(losses);
    faults = faults == null ? List.of() : List.copyOf(faults);
  }

  /** Returns a setting's title for a reader. Stored results are found by the title, so it stays. */
  public static String label(String title) {
    return title.replace("(no flags) = default", "no flags");
  }

  public Optional<SettingCost> cost() {
    return costs.stream().findFirst();
  }

  public Optional<SettingLoss> loss(String fileSystem) {
    return losses.stream().filter(each -> each.fileSystem().equals(fileSystem)).findFirst();
  }

  /** Returns the losses after a fault on all file systems together; empty if it was not tried. */
  public Optional<SettingLoss> after(CrashClass fault) {
    return faults.stream().filter(each -> each.fault() == fault).reduce(SettingLoss::and);
  }

  /** Returns whether a power cut took more than the documentation allows. */
  public boolean isBeyondDocumented() {
    return losses.stream().anyMatch(SettingLoss::isBeyondDocumented);
  }

  /**
   * Returns a reproduced loss that the crash tests are usually too short to find; null if none is
   * known.
   */
  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public String knownLoss() {
    Stream<String> versions =
        Stream.concat(
            costs.stream().map(SettingCost::version), allLosses().map(SettingLoss::version));
    return system.equals("H2")
            && !versions.map(String::valueOf).allMatch(H2_SINCE_2_6.asMatchPredicate())
        ? "H2 2.5.252 has a known loss: it loses synced commits once it reuses file space, after 45"
            + " s. Most tested files are newer; see ackmark explain h2."
        : null;
  }

  /** Returns whether a result predates the recording of setups, and so used older drivers. */
  public boolean hasOlderResults() {
    return costs.stream().anyMatch(each -> each.setup() == null)
        || losses.stream().anyMatch(each -> each.setup() == null);
  }

  /** Returns what a power loss may take according to the documentation; empty if not recorded. */
  public Optional<DocumentedLoss> documented() {
    return allLosses()
        .map(SettingLoss::documented)
        .findFirst()
        .or(() -> cost().map(SettingCost::documented));
  }

  public Stream<SettingLoss> allLosses() {
    return Stream.concat(losses.stream(), faults.stream());
  }

  /** Returns the losses in power cuts in a sentence, without the names. */
  public String lossSentence() {
    return "lost when the power was cut: "
        + losses.stream()
            .map(each ->
                SettingLossText.shortly(each)
                    + " on "
                    + each.fileSystem()
                    + (Boolean.TRUE.equals(each.bundled()) ? " of another machine" : ""))
            .collect(Collectors.joining(", "))
        + (hasOlderResults() ? "; measured with older drivers and adapters" : "");
  }
}
