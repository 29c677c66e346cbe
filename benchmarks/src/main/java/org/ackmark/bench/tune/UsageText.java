package org.ackmark.bench.tune;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.input.Label;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.profile.KnobTexts;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.Breakdown;
import org.ackmark.results.Run;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Shell;
import org.ackmark.results.tune.TuneResult;
import org.ackmark.results.tune.TunedSetting;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/** Says how to use the setting that {@code ackmark tune} recommends. */
final class UsageText {
  private UsageText() {}

  static Document of(Run run, TuneResult result, Path file) {
    TunedSetting best = result.best();
    Document text = new Document(4);
    if (Variant.labelled(best.options().getOrDefault("variant", "")).isEmpty()) {
      return text; // a third-party log, whose settings the notes give in its own terms
    }
    text.paragraph(
        "Configure %s%s. In Java, WalOptions.read reads the log's settings from %s."
            .formatted(settings(WalOptions.of(best.options())), where(best), file.getFileName()));
    return text.paragraph(
            "To measure it again, add any other options of your load, such as --dir, to:")
        .line(
            "    ackmark load --rate %s/s %s%s%s \\"
                .formatted(
                    best.ratePerSecond(),
                    records(run),
                    result.storeKeys() != null ? " --store" : "",
                    run.profile().path("placement").asText().equals("loopback")
                        ? " --loopback"
                        : ""))
        .line("        --tuned " + Shell.word(file));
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

  private static String where(TunedSetting best) {
    if (best.replication() == null) {
      return best.shards() == null ? "" : " on each of %s shards".formatted(best.shards());
    }
    var quorum =
        Replication.labelled(best.replicationWithoutLink().orElseThrow()).orElseThrow().quorum();
    return quorum.n() == 1
        ? " on a single replica"
        : " on each of %s replicas, and acknowledge a write when %s have %s it"
            .formatted(quorum.n(), quorum.w(), Label.of(quorum.level()));
  }
}
