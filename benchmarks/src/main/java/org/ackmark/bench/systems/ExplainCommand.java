package org.ackmark.bench.systems;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.command.DirectoryOption;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.process.Checkout;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.json.JsonText;
import org.ackmark.results.json.Redactor;
import org.ackmark.results.systems.MeasuredSetting;
import org.ackmark.results.systems.MeasuredSystems;
import org.ackmark.results.text.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code ackmark explain} command, which describes the durability settings of storage systems
 * and recommends settings for a requirement.
 */
@Command(
    name = "explain",
    description =
        "Explain the durability settings of PostgreSQL, Kafka, Redis and others: possible data"
            + " loss, and performance on this machine.",
    exitCodeList = {
      "0:success; with --for, a setting meets the requirement",
      "1:with --for, no setting meets the requirement",
      "3:with --for, inconclusive: the settings are not yet measured"
    },
    footer = {
      "",
      "Example: ackmark explain",
      "         ackmark explain postgresql",
      "         ackmark explain redis appendfsync",
      "         ackmark explain postgresql --for 'p99<2ms,lose nothing'",
      "",
      "Performance estimates come from the benchmark runs in results/runs. Measurements of the"
          + " actual systems come from ackmark systems."
    })
final class ExplainCommand extends ResultCommand {
  private static final String SYSTEMS = "systems";

  private final ExplainText text = new ExplainText();

  @Mixin private SystemOptions asked;
  @Mixin private DirectoryOption directory;

  @Option(
      names = "--for",
      paramLabel = "REQUIREMENT",
      description =
          "Show which settings meet this requirement, such as 'p99<2ms,lose nothing' or '20k/s,lose"
              + " 1s,survive kernel'. Without SYSTEM, shows one setting per system.")
  private Requirement requirement;

  @Override
  protected ExitCode run() {
    Optional<StorageSystem> system = asked.system();
    if (requirement != null) {
      return advise(system.map(asked::selected).map(List::of).orElseGet(this::all));
    }
    system.ifPresentOrElse(this::explain, () -> show(Map.of(SYSTEMS, all()), text.list(all())));
    return ExitCode.OK;
  }

  private List<StorageSystem> all() {
    return asked.systems().all();
  }

  private void explain(StorageSystem system) {
    StorageSystem shown = asked.selected(system);
    Map<String, MeasuredVariant> here = here(List.of(shown));
    List<MeasuredSetting> measured = ofSystem(system, tested());
    show(
        Map.of(SYSTEMS, List.of(shown), "measuredHere", here.values(), "measured", measured),
        text.system(system, shown, here, measured));
  }

  private static List<MeasuredSetting> tested() {
    return MeasuredSystems.in(SystemsCommand.folders()).settings(List.of());
  }

  private static List<MeasuredSetting> ofSystem(StorageSystem system, List<MeasuredSetting> all) {
    return all.stream().filter(each -> each.system().equalsIgnoreCase(system.name())).toList();
  }

  private ExitCode advise(List<StorageSystem> systems) {
    Map<String, MeasuredVariant> here = here(systems);
    List<MeasuredSetting> tested = tested();
    List<Advice> advice =
        systems.stream()
            .map(each -> Advice.of(each, requirement, here, ofSystem(each, tested)))
            .toList();
    show(
        Map.of("for", requirement.toString(), SYSTEMS, advice),
        asked.system().isPresent() ? text.advice(advice.getFirst()) : text.advice(advice));
    Stream<Outcome> outcomes = advice.stream().map(Advice::outcome);
    return ExitCode.of(outcomes.min(Outcome::compareTo).orElseThrow());
  }

  /** Returns the local costs of the variants that correspond to the settings of these systems. */
  private Map<String, MeasuredVariant> here(List<StorageSystem> systems) {
    return new LocalCosts(Checkout.runs(), directory.path())
        .of(
            systems.stream()
                .flatMap(system -> system.settings().stream())
                .map(DurabilitySetting::variant)
                .collect(Collectors.toSet()));
  }

  private void show(Map<String, Object> tree, Document document) {
    String words = document.render(terminal.style());
    print(json ? JsonText.pretty(new TreeMap<>(tree), Redactor.standard()) : words);
  }
}
