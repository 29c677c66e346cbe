package org.ackmark.bench.systems;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.ackmark.bench.systems.StorageSystem.Remark;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.Quantities;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.systems.MeasuredSetting;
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

  private static final int MAX_NAMED = 4; // more do not fit in a line
  private static final int COLUMN = 10;

  private final Document out = new Document();

  /** Returns one line for each system, with what its default survives. */
  Document list(Collection<StorageSystem> systems) {

    out.table(
        Columns.of(List.copyOf(systems))
            .text("system", StorageSystem::name)
            .text("its default survives", each -> Words.survived(each.usual().guarantee()))
            .sentence("and may lose", each -> LossByCrash.words(each.usual().loses().power())));
    out.line("");
    out.paragraph(KERNEL);
    out.paragraph(
        "ackmark explain SYSTEM lists a system's settings. Add --for 'lose nothing' for a"
            + " recommendation.");
    return out;
  }

  /**
   * Returns a system and its settings.
   *
   * @param shown the system with all settings, or only with the requested ones
   * @param measured the measurements of the system itself
   */
  Document system(
      StorageSystem system,
      StorageSystem shown,
      Map<String, MeasuredVariant> here,
      List<MeasuredSetting> measured) {

    DurabilitySetting usual = system.usual();
    out.paragraph(
        "%s: by default (%s) an acknowledged write survives %s."
            .formatted(system.name(), usual.title(), Words.survived(usual.guarantee())));
    if (system.note() != null) {
      out.paragraph(system.note());
    }
    boolean whole = shown.equals(system);
    settings(shown, whole, here, measured);
    if (whole) {
      measuredOtherwise(system, measured);
    }
    remarks("Batching more commits", shown.grouping());
    remarks("Caveats", shown.traps());
    out.line("");
    notes(shown.settings(), here);
    out.paragraph("Version: %s. Source: %s.".formatted(system.version(), system.source()));
    if (whole) {
      out.paragraph(
          "Specify a SETTING to see its sources and where to configure it. Use --for 'p99<2ms,lose"
              + " nothing' for a recommendation.");
    }
    return out;
  }

  private void settings(
      StorageSystem system,
      boolean whole,
      Map<String, MeasuredVariant> here,
      List<MeasuredSetting> measured) {
    for (DurabilitySetting setting : system.settings()) {
      out.line("");
      out.paragraph(setting.title() + (setting.usual() ? "  (the default)" : ""));
      field("also for", whole ? "" : String.join(", ", setting.also()));
      field("survives", setting.worth());
      field("syncs", setting.timing());
      field("replicas", setting.replication());
      field("costs as", cost(setting, here.get(setting.variant())));
      measured.stream()
          .filter(each -> setting.isPartOf(each.setting()))
          .forEach(each -> field("measured", measured(each, setting)));
      field("note", setting.note() == null ? "" : setting.note());
      if (!whole || setting.evidence() == Evidence.UNVERIFIED) {
        field("source", setting.evidence().of(setting.source()));
      }
      if (!whole && !setting.lines().isEmpty()) {
        field("write in", system.configuredIn());
        setting.lines().forEach(line -> out.line(INDENT + INDENT + line));
      }
    }
  }

  /** Adds the measurements that belong to none of the system's settings. */
  private void measuredOtherwise(StorageSystem system, List<MeasuredSetting> measured) {
    for (MeasuredSetting each : measured) {
      if (system.settings().stream().noneMatch(setting -> setting.isPartOf(each.setting()))) {
        out.line("");
        out.paragraph(each.setting());
        field("measured", each.sentence());
      }
    }
  }

  private static String measured(MeasuredSetting measured, DurabilitySetting setting) {
    String which =
        measured.setting().equals(setting.title()) ? "" : "with " + measured.setting() + ": ";
    return which + measured.sentence();
  }

  private String cost(DurabilitySetting setting, MeasuredVariant measured) {
    String variant = setting.variant() + (setting.equal() ? "" : ", the nearest variant");
    if (measured == null) {
      return variant;
    }
    MeasuredVariant.Load min = measured.loads().getFirst();
    MeasuredVariant.Load max = measured.loads().getLast();
    String each = min.equals(max) ? min.words() : min.words() + "; " + max.words();
    String syncs =
        setting.syncs() > 1 ? ", which syncs once, not " + setting.syncs() + " times" : "";
    String lost = measured.lost() == null ? "" : "; it lost " + measured.lost();
    return variant + syncs + ". Here: " + each + lost;
  }

  private void remarks(String title, List<Remark> remarks) {
    if (!remarks.isEmpty()) {
      out.line("");
      out.line(title);
      remarks.forEach(remark -> out.beside("  - ", remark.sourced()));
    }
  }

  private void notes(List<DurabilitySetting> settings, Map<String, MeasuredVariant> here) {
    if (settings.stream().anyMatch(each -> each.loses().os().equals(LossByCrash.WRITEBACK))) {
      out.paragraph(KERNEL);
    }
    TreeSet<String> runs = new TreeSet<>();
    here.values().forEach(each -> runs.add(each.run()));
    if (!runs.isEmpty()) {
      out.paragraph(
          "Results marked 'Here' were measured on this disk in " + String.join(", ", runs) + ".");
    }
    TreeSet<String> missing = new TreeSet<>();
    settings.forEach(setting -> missing.add(setting.variant()));
    missing.removeAll(here.keySet());
    if (!missing.isEmpty()) {
      out.paragraph(
          "The cost of %s has not been measured on this machine. Run:"
              .formatted(here.isEmpty() ? "these settings" : "the other settings"));
      out.line("  ackmark run -p variants=" + String.join(",", missing));
    }
  }

  private void field(String name, String text) {
    if (!text.isEmpty()) {
      out.beside(INDENT + String.format("%-10s", name), text);
    }
  }

  /** Returns one line with the recommended setting for each system. */
  Document advice(List<Advice> all) {

    out.table(
        Columns.of(all)
            .text("system", advice -> advice.system().name())
            .sentence("take", ExplainText::taken));
    unmeasured(all);
    out.line("");
    out.paragraph("Specify a SYSTEM to see its other settings and the configuration lines.");
    return out;
  }

  private static String taken(Advice advice) {
    return switch (advice.outcome()) {
      case MET ->
          advice
              .taken()
              .map(each -> each.title() + (each.usual() ? " (the default)" : ""))
              .orElse("");
      case INCONCLUSIVE ->
          Objects.requireNonNullElse(advice.judged().getFirst().reason(), "not measured here");
      case NOT_MET -> advice.judged().isEmpty() ? "each may lose more" : "too slow here";
    };
  }

  /** Returns every setting that loses no more than allowed, and the lines to configure the best. */
  Document advice(Advice advice) {

    for (Advice.Judged each : advice.judged()) {
      out.beside(
          String.format("%-" + COLUMN + "s", word(each.outcome())),
          each.setting().title() + (each.setting().usual() ? "  (the default)" : ""));
      if (each.load() != null) {
        out.beside(
            " ".repeat(COLUMN), each.setting().variant() + " here: " + advice.words(each.load()));
      }
      if (each.reason() != null) {
        out.beside(" ".repeat(COLUMN), each.reason());
      }
    }
    out.paragraph(
        "%s of %s may lose more data than allowed."
            .formatted(Quantities.count(advice.left(), "other setting"), advice.system().name()));
    if (advice.judged().stream()
        .anyMatch(each -> each.load() != null && each.setting().isCopied())) {
      out.paragraph("If other replicas must acknowledge a write, add the network latency.");
    }
    unmeasured(List.of(advice));
    advice.taken().ifPresent(setting -> lines(advice.system(), setting));
    return out;
  }

  private static String word(Outcome outcome) {
    return switch (outcome) {
      case MET -> "meets it";
      case INCONCLUSIVE -> "unknown";
      case NOT_MET -> "too slow";
    };
  }

  private void unmeasured(List<Advice> all) {
    TreeSet<String> missing = new TreeSet<>();
    all.stream().flatMap(Advice::unmeasured).forEach(each -> missing.add(each.variant()));
    if (!missing.isEmpty()) {
      out.line("");
      out.paragraph("To measure the remaining settings on this machine, run:");
      out.line(
          "  ackmark run -p variants="
              + (missing.size() > MAX_NAMED ? "all" : String.join(",", missing)));
    }
  }

  private void lines(StorageSystem system, DurabilitySetting setting) {
    out.line("");
    if (setting.lines().isEmpty()) {
      out.paragraph(
          "No configuration lines to add. " + (setting.note() == null ? "" : setting.note()));
      return;
    }
    out.paragraph("Set in " + system.configuredIn() + ":");
    setting.lines().forEach(line -> out.line("    " + line));
  }
}
