package org.ackmark.bench.tune;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.profile.KnobTexts;
import org.ackmark.bench.replicas.spec.Layout;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.TypedCommand;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Shell;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/** Says how to use the setting that {@code ackmark tune} recommends. */
final class UsageText {
  /** These mean the same in {@code load}, and the tuned file does not stand in for them. */
  private static final List<String> PLACEMENT =
      List.of("--ssh", "--hosts", "--zones", "--delay", "--bandwidth");

  private UsageText() {}

  /**
   * Returns the setting in words, and the command that measures it again.
   *
   * @param words this process's command line, with the hosts and paths that the run does not store
   */
  static Document of(
      Run run, TuneResult result, Path file, List<String> words, Optional<ReplicaTerms> replicas) {
    TunedSetting best = result.best();
    Document text = new Document(4);
    if (Variant.labelled(best.options().getOrDefault("variant", "")).isEmpty()) {
      return text; // a third-party log, whose settings the notes give in its own terms
    }
    text.paragraph(
        "Configure %s%s. In Java, WalOptions.read reads the log's settings from %s."
            .formatted(settings(WalOptions.of(best.options())), where(best), file.getFileName()));
    TypedCommand typed =
        new TypedCommand(run.command()) // a resumed run typed only some of its options
            .withValuesOf(new TypedCommand(words), PLACEMENT.toArray(String[]::new));
    text.paragraph("To measure it again, add any other options of your load, such as --dir, to:")
        .line(
            "    %sackmark load --rate %s/s %s%s \\"
                .formatted(
                    typed.sets("--namespaces") ? "sudo " : "",
                    best.ratePerSecond(),
                    records(run),
                    result.storeKeys() != null ? " --store" : ""));
    replicas
        .filter(_ -> best.replication() != null)
        .map(terms -> String.join(" ", placement(typed, terms, quorum(best))))
        .filter(options -> !options.isEmpty())
        .ifPresent(options -> text.line("        " + options + " \\"));
    return text.line("        --tuned " + Shell.word(file));
  }

  /**
   * Returns the options that say where the replicas ran.
   *
   * @param chosen may have fewer replicas than the processes that were asked for
   */
  private static List<String> placement(TypedCommand typed, ReplicaTerms terms, Quorum chosen) {
    List<String> options = new ArrayList<>();
    for (String option : List.of("--processes", "--namespaces")) {
      if (typed.sets(option)) {
        options.add(option + " " + chosen.n());
      }
    }
    for (String option : PLACEMENT) {
      typed.values(option).forEach(value -> options.add(option + " " + Shell.word(value)));
    }
    terms.layouts().stream()
        .findFirst() // the recommended one; load would otherwise try each zone
        .filter(Layout::emulated)
        .ifPresent(home -> options.add("--leader " + Shell.word(home.zoning(chosen.w()).leader())));
    if (terms.failures() == ReplicaTerms.Failures.ZONE) {
      options.add("--failures zone");
    }
    return options;
  }

  private static String records(Run run) {
    return run.profile().has(Breakdown.SIZES)
        ? "--record-sizes " + Shell.word(run.profile().path(Breakdown.SIZES).asString(""))
        : "--record-bytes " + Quantity.ofBytes(run.profile().path("recordBytes").asLong(0));
  }

  private static String settings(WalOptions options) {
    List<String> settings = new ArrayList<>(List.of("variant=" + options.variant().label()));
    KnobTexts.changed(options).forEach((key, value) -> settings.add(key + "=" + value));
    return String.join(", ", settings);
  }

  private static Quorum quorum(TunedSetting best) {
    return Replication.labelled(best.replicationWithoutLink().orElseThrow()).orElseThrow().quorum();
  }

  private static String where(TunedSetting best) {
    if (best.replication() == null) {
      return best.shards() == null ? "" : " on each of %s shards".formatted(best.shards());
    }
    Quorum quorum = quorum(best);
    return quorum.n() == 1
        ? " on a single replica"
        : " on each of %s replicas, and acknowledge a write when %s have %s it"
            .formatted(quorum.n(), quorum.w(), Label.of(quorum.level()));
  }
}
