package org.ackmark.bench.systems;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.ackmark.bench.systems.StorageSystem.Remark;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/**
 * Formats the terminal output of {@code ackmark explain}: storage systems, their durability
 * settings and recommendations. Single use.
 */
final class ExplainText {
  private static final String INDENT = "    ";
  private static final String KERNEL =
      "Linux usually writes unsynced data to disk after 30 s, but there is no guaranteed limit.";
  private static final String NO_SPEED = "Inconclusive: explain judges loss, but not speed.";

  /** A whole configuration file has dozens of settings that do not concern durability. */
  private static final int MAX_NAMED = 3;

  private final Document out = new Document();
  private final List<String> warnings = new ArrayList<>();
  private final boolean verbose;

  ExplainText(boolean verbose) {
    this.verbose = verbose;
  }

  /** Returns the warnings in the text so far, so that the JSON cannot lack one. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private String noted(String warning) {
    warnings.add(warning);
    return warning;
  }

  /** Returns one line for each system, with what its default survives. */
  Document list(Collection<StorageSystem> systems) {
    out.table(
        Columns.of(List.copyOf(systems))
            .text("system", StorageSystem::name)
            .text("its default survives", each -> each.usual().survives())
            .sentence("and may lose", each -> LossByCrash.words(each.usual().loses().power())));
    return out.space()
        .paragraph(noted(KERNEL))
        .paragraph(
            "ackmark explain SYSTEM lists a system's settings, and the conditions of each"
                + " guarantee. Add --for 'lose nothing' for a recommendation.");
  }

  /** Returns a system with all its settings, and the measurements of that system. */
  Document system(StorageSystem system, List<MeasuredSetting> measured) {
    DurabilitySetting usual = system.usual();
    out.paragraph(
        "%s: by default (%s) an acknowledged write survives %s."
            .formatted(system.name(), usual.label(), usual.survives()));
    note(system);
    system.settings().forEach(each -> setting(system, each, measured));
    return ending(system)
        .paragraph("Specify a SETTING to see its sources, or --for 'lose nothing' for advice.");
  }

  /** Returns the settings that a user has named, with their sources. */
  Document settings(SettingChoice choice, List<MeasuredSetting> measured) {
    StorageSystem shown = choice.selected();
    qualify(choice, shown.settings());
    undescribed(choice);
    note(shown);
    for (DurabilitySetting each : shown.settings()) {
      setting(choice.system(), each, measured);
      field("source", each.evidence().of(each.source()));
      lines(shown, each);
    }
    return ending(shown);
  }

  /** Says why the first setting may not be the answer that the user expects. */
  private void qualify(SettingChoice choice, List<DurabilitySetting> shown) {
    if (choice.isCombined()) {
      warn(
          "This combination is not described by Ackmark."
              + (shown.isEmpty() ? "" : " Expect each loss below, and maybe more."));
    } else if (shown.isEmpty()) {
      warn("Ackmark gives no losses for %s; see the notes.", choice.unheeded());
      return;
    } else if (shown.getFirst().onlyIf() != null) {
      warn(
          "With all else at its default, this is not described by Ackmark. Each answer below"
              + " needs a further setting.");
    } else {
      warn(
          "With all else at its default, %s does not change what a crash may lose.",
          choice.ignoredBy(shown.getFirst()));
    }
    warn("The losses below do not take %s into account, which may change them.", choice.unheeded());
    warn(
        "No value is given for %s, so the first answer may not be yours.",
        choice.names().stream()
            .filter(it ->
                it.value() == null
                    && shown.stream().filter(it::matches).count() > 1
                    && it.valuesIn(choice.system()).size() > 1)
            .toList());
  }

  /** An unknown value of a known parameter matters, so it is always named. */
  private void undescribed(SettingChoice choice) {
    List<SettingName> named = new ArrayList<>(choice.undescribed());
    List<SettingName> unknown =
        named.stream().filter(it -> it.valuesIn(choice.system()).isEmpty()).toList();
    if (unknown.size() > MAX_NAMED && !verbose) {
      named.removeAll(unknown);
      out.paragraph(
          noted(
              "The answer leaves out %s settings that Ackmark does not know; --verbose names them."
                  .formatted(unknown.size())));
    }
    warn("Not described by Ackmark, and may change what is lost: %s.", named);
  }

  private void warn(String sentence) {
    out.warning(noted(sentence));
  }

  private void warn(String sentence, List<SettingName> names) {
    if (!names.isEmpty()) {
      warn(
          sentence.formatted(
              names.stream().map(String::valueOf).collect(Collectors.joining(", "))));
    }
  }

  private void note(StorageSystem system) {
    if (system.note() != null) {
      out.paragraph(system.note());
    }
  }

  private void setting(
      StorageSystem system, DurabilitySetting setting, List<MeasuredSetting> measured) {
    out.space().paragraph(title(setting));
    field("only if", setting.onlyIf());
    field("survives", setting.worth());
    field("holds", Phrases.joined(", ", setting.topology(), setting.when()));
    field("syncs", setting.timing());
    field("replicas", setting.replication());
    for (MeasuredSetting each : measured) {
      if (system.isTestOf(each.setting(), setting) && !each.losses().isEmpty()) {
        String which =
            each.setting().equals(setting.title()) ? "" : "with " + each.setting() + ", ";
        field("tested", which + each.lossSentence());
      }
    }
    field("note", setting.note());
    field("source", setting.evidence() == Evidence.UNVERIFIED ? "UNVERIFIED" : "");
  }

  private static String title(DurabilitySetting setting) {
    return setting.label() + (setting.usual() ? " (the default)" : "");
  }

  private void lines(StorageSystem system, DurabilitySetting setting) {
    if (!setting.lines().isEmpty()) {
      field("write in", system.configuredIn());
      setting.lines().forEach(line -> out.line(INDENT + INDENT + line));
    }
  }

  private Document ending(StorageSystem system) {
    remarks("Batching more commits", system.grouping());
    remarks("Caveats", system.traps());
    changing(system);
    out.space();
    if (system.settings().stream().anyMatch(it -> it.loses().os().equals(LossByCrash.WRITEBACK))) {
      out.paragraph(noted(KERNEL));
    }
    boolean linked = system.see() != null && !verbose;
    return out.paragraph(
        "Version: %s.%s"
            .formatted(system.version(), linked ? "" : " Source: " + system.source() + "."));
  }

  private void remarks(String title, List<Remark> remarks) {
    if (!remarks.isEmpty()) {
      out.space().line(title);
      remarks.forEach(remark -> out.beside("  - ", remark.sourced()));
    }
  }

  /** Says where the settings are changed, and how to find out what that gains. */
  private void changing(StorageSystem system) {
    out.space().paragraph("The settings are made in " + system.configuredIn() + ".");
    if (system.warning() != null) {
      out.warning("Warning: " + noted(system.warning()));
    }
    if (system.see() != null) {
      out.paragraph("Follow the vendor's instructions:").line("  " + system.see());
    }
    if (SettingList.embedded().stream()
        .anyMatch(
            it -> it.system().equals(system.name()) && it.kind() == ListedSetting.Kind.EXEC)) {
      out.paragraph("To measure what each setting gains on your disk:")
          .line("  ackmark systems " + system.shortName() + " --cost");
    } else {
      out.paragraph(
              "Only running %s shows what a setting gains. To see whether your disk is too slow, adapt this to your load, and add your SETTING:"
                  .formatted(system.name()))
          .line("  ackmark check " + system.shortName() + " --rate 1k/s --slo 'p99<10ms'");
    }
  }

  private void field(String name, String text) {
    if (text != null && !text.isEmpty()) {
      out.beside(INDENT + String.format("%-10s", name), text);
    }
  }

  /** Returns one line with the recommended setting for each system. */
  Document advice(List<Advice> all) {
    if (all.stream().anyMatch(ExplainText::lacksSpeed)) {
      out.paragraph(noted(NO_SPEED) + " By loss alone:").space();
    }
    out.table(
        Columns.of(all)
            .text("system", advice -> advice.system().name())
            .sentence("use", ExplainText::taken));
    return out.space()
        .paragraph(
            "Before you change a setting, specify its SYSTEM to see the conditions and warnings.");
  }

  private static boolean lacksSpeed(Advice advice) {
    return advice.taken().isPresent() && advice.outcome() != Outcome.MET;
  }

  private static String taken(Advice advice) {
    if (advice.taken().isEmpty()) {
      return advice.judged().isEmpty()
          ? "none: every setting may lose more"
          : advice.judged().getFirst().reason();
    }
    DurabilitySetting taken = advice.taken().get();
    return Phrases.joined(" ", title(taken), taken.topology()) + defaultElsewhere(advice);
  }

  /** A default that suits one topology may be the better choice there. */
  private static String defaultElsewhere(Advice advice) {
    return advice.judged().stream()
        .skip(1)
        .filter(it -> it.losesLittleEnough() && it.setting().usual())
        .map(it -> "; " + it.setting().topology() + ", keep the default")
        .findFirst()
        .orElse("");
  }

  /** Returns the setting to take, and the others that lose no more than allowed. */
  Document advice(Advice advice, List<MeasuredSetting> measured) {
    StorageSystem system = advice.system();
    if (advice.judged().stream().limit(1).anyMatch(it -> it.setting().onlyIf() != null)) {
      warn(
          advice.outcome() == Outcome.NOT_MET
              ? "No: with all else at its default, this may lose more than allowed."
              : "Inconclusive: with all else at its default, this is not described by"
                  + " Ackmark.");
    } else if (advice.taken().isEmpty()) {
      out.paragraph(
          "Of %s considered, none is known to lose so little."
              .formatted(Quantities.count(system.settings().size(), "setting")));
    }
    advice
        .taken()
        .ifPresent(taken -> {
          String take = lacksSpeed(advice) ? noted(NO_SPEED) + " By loss alone, use " : "Use ";
          out.paragraph(take + taken(advice) + ".");
          setting(advice.system(), taken, measured);
          lines(system, taken);
          out.space();
        });
    note(system);
    for (Advice.Judged each : advice.judged()) {
      if (!each.losesLittleEnough()) {
        out.beside(
            each.setting().onlyIf() == null ? "unknown   " : "would do  ",
            title(each.setting()) + ": " + each.reason());
      } else if (!advice.taken().orElseThrow().equals(each.setting())) {
        out.beside(
            "or        ",
            Phrases.joined(
                ", ", title(each.setting()), each.setting().topology(), each.setting().when()));
      }
    }
    out.paragraph(
        Quantities.count(advice.left(), "other setting") + " may lose more data than allowed.");
    if (advice.taken().isPresent()) {
      changing(system);
      remarks("Caveats", system.traps());
    }
    return out;
  }
}
