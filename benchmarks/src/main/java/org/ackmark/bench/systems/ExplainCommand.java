package org.ackmark.bench.systems;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.command.ResultCommand;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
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
    preprocessor = SystemOptions.ForeignFlags.class,
    description =
        "Explain the durability settings of PostgreSQL, Kafka, Redis and others, and what each"
            + " may lose.",
    exitCodeList = {
      "0:success; with --for, a setting meets the requirement",
      "1:with --for, no setting meets the requirement",
      "3:with --for, inconclusive: a guarantee is in doubt, or a speed is required"
    },
    footer = {
      "",
      "Example: ackmark explain",
      "         ackmark explain postgresql",
      "         ackmark explain redis 'appendfsync everysec'",
      "         ackmark explain postgresql --for 'lose nothing'",
      "",
      "To measure what a setting gains on your disk, run ackmark systems SYSTEM --cost."
    })
final class ExplainCommand extends ResultCommand {
  private static final String SYSTEMS = "systems";

  private ExplainText text;

  @Mixin private SystemOptions asked;

  @Option(
      names = "--for",
      paramLabel = "REQUIREMENT",
      description =
          "Show which settings lose no more than this, such as 'lose nothing' or 'lose 1s,survive"
              + " kernel'. Without SYSTEM, shows one setting per system.")
  private Requirement requirement;

  @Override
  protected ExitCode run() {
    text = new ExplainText(verbose);
    Optional<StorageSystem> system = asked.system();
    if (requirement != null) {
      return advise(system.map(this::candidates).map(List::of).orElseGet(this::all));
    }
    system.ifPresentOrElse(this::explain, () -> show(Map.of(SYSTEMS, all()), text.list(all())));
    return ExitCode.OK;
  }

  private List<StorageSystem> all() {
    return asked.systems().all();
  }

  /** A verdict must not pass over a parameter, so here they all have to be described. */
  private StorageSystem candidates(StorageSystem system) {
    return asked.choice(system).map(SettingChoice::whole).orElse(system);
  }

  private void explain(StorageSystem system) {
    Optional<SettingChoice> choice = asked.choice(system);
    List<MeasuredSetting> measured = ofSystem(system, tested());
    show(
        Map.of(
            SYSTEMS,
            List.of(choice.map(SettingChoice::selected).orElse(system)),
            "notDescribed",
            choice.stream()
                .flatMap(it -> it.withoutLosses().stream())
                .map(String::valueOf)
                .toList(),
            "notInLosses",
            choice.stream().flatMap(it -> it.unheeded().stream()).map(String::valueOf).toList(),
            "measured",
            measured),
        choice.isPresent() ? text.settings(choice.get(), measured) : text.system(system, measured));
  }

  private static List<MeasuredSetting> tested() {
    return MeasuredSystems.in(SystemsCommand.folders()).settings(List.of());
  }

  private static List<MeasuredSetting> ofSystem(StorageSystem system, List<MeasuredSetting> all) {
    return all.stream().filter(each -> each.system().equalsIgnoreCase(system.name())).toList();
  }

  private ExitCode advise(List<StorageSystem> systems) {
    List<MeasuredSetting> tested = tested();
    List<Advice> advice =
        systems.stream().map(each -> Advice.of(each, requirement, ofSystem(each, tested))).toList();
    show(
        Map.of("for", requirement.toString(), SYSTEMS, advice),
        asked.system().isPresent()
            ? text.advice(advice.getFirst(), ofSystem(systems.getFirst(), tested))
            : text.advice(advice));
    Stream<Outcome> outcomes = advice.stream().map(Advice::outcome);
    return ExitCode.of(outcomes.min(Outcome::compareTo).orElseThrow());
  }

  private void show(Map<String, Object> tree, Document document) {
    Map<String, Object> sorted = new TreeMap<>(tree);
    sorted.put("warnings", text.warnings());
    print(json ? JsonText.pretty(sorted, Redactor.standard()) : document.render(terminal.style()));
  }
}
