package org.ackmark.bench.tune;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.profile.KnobTexts;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.Breakdown;
import org.ackmark.results.Run;
import org.ackmark.results.TypedCommand;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Shell;
import org.ackmark.results.tune.TuneResult;
import org.ackmark.results.tune.TunedSetting;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/** Says how to use the setting that {@code ackmark tune} recommends. */
final class UsageText {
  /** These mean the same in {@code load}, and the tuned file does not stand in for them. */
  private static final List<String> PLACEMENT =
      List.of("--ssh", "--hosts", "--zones", "--leader", "--delay", "--bandwidth");

  private UsageText() {}

  /**
   * Returns the setting in words, and the command that measures it again.
   *
   * @param words this process's command line, with the hosts and paths that the run does not store
   */
  static Document of(Run run, TuneResult result, Path file, List<String> words) {
    TunedSetting best = result.best();
    Document text = new Document(4);
    if (Variant.labelled(best.options().getOrDefault("variant", "")).isEmpty()) {
      return text; // a third-party log, whose settings the notes give in its own terms
    }
    text.paragraph(
        "Configure %s%s. In Java, WalOptions.read reads the log's settings from %s."
            .formatted(settings(WalOptions.of(best.options())), where(best), file.getFileName()));
    text.paragraph("To measure it again, add any other options of your load, such as --dir, to:")
        .line(
            "    ackmark load --rate %s/s %s%s%s \\"
                .formatted(
                    best.ratePerSecond(),
                    records(run),
                    result.storeKeys() != null ? " --store" : "",
                    run.profile().path("placement").asText().equals("loopback")
                        ? " --loopback"
                        : ""));
    List<String> placement =
        best.replication() == null ? List.of() : placement(run.command(), words, quorum(best).n());
    if (!placement.isEmpty()) {
      text.line("        " + String.join(" ", placement) + " \\");
    }
    return text.line("        --tuned " + Shell.word(file));
  }

  /**
   * Returns the options that say where the replicas ran; a resumed run typed only some of them.
   *
   * @param replicas of the chosen quorum, which may be fewer than the processes that were asked for
   */
  static List<String> placement(List<String> stored, List<String> words, int replicas) {
    TypedCommand typed =
        new TypedCommand(stored)
            .withValuesOf(new TypedCommand(words), PLACEMENT.toArray(String[]::new));
    List<String> options = new ArrayList<>();
    for (String option : List.of("--processes", "--namespaces")) {
      if (typed.sets(option)) {
        options.add(option + " " + replicas);
      }
    }
    for (String option : PLACEMENT) {
      typed.values(option).forEach(value -> options.add(option + " " + Shell.word(value)));
    }
    if (typed.values("--failures").stream().anyMatch("zone"::equalsIgnoreCase)) {
      options.add("--failures zone");
    }
    return options;
  }

  private static String records(Run run) {
    return run.profile().has(Breakdown.SIZES)
        ? "--record-sizes " + Shell.word(run.profile().path(Breakdown.SIZES).asText())
        : "--record-bytes " + Quantity.ofBytes(run.profile().path("recordBytes").asLong());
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
