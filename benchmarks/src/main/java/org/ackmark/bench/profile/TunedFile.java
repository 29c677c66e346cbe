package org.ackmark.bench.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.input.TextFile;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.Wrapping;
import org.ackmark.wal.spi.LogProvider;

/**
 * Reads and writes {@code tuned.yaml}, which holds the log settings that {@code ackmark tune}
 * recommends. An application can load the file with {@link org.ackmark.wal.WalOptions#read}.
 * Comments in the file explain why the settings were chosen. If the tuning result is inconclusive,
 * the file is named {@code unverified.yaml} instead, so that no script uses those settings by
 * mistake.
 */
public final class TunedFile {
  private static final String NAME = "tuned.yaml";
  private static final String UNVERIFIED = "unverified.yaml";
  private static final int WIDTH = 98;
  private static final String LOG = "log";
  private static final String REPLICATION = "replication";
  private static final Pattern KEY =
      Pattern.compile("(?m)^\\h*[\"']?" + REPLICATION + "[\"']?\\h*:(.*)");

  /**
   * Earlier releases wrote a comment. Once edited, it counts only if a label follows, not prose.
   */
  private static final Pattern COMMENT =
      Pattern.compile(
          "(?m)^(?:# replication: |\\h*#+\\h*(?i:replication)\\h*:(?=\\h*\\S+-[0-9]))(.*)");

  /** A comment, because {@code WalOptions.read} refuses unknown keys. */
  private static final Pattern SHARDS =
      Pattern.compile("(?mi)^\\h*#+\\h*shards\\h*:\\h*[\"']?([0-9]+)[\"']?\\h*(#.*)?$");

  private TunedFile() {}

  /** Writes and syncs the file, unless no setting meets the objective. */
  public static void write(Path run, TuneResult result) {
    if (result.outcome() != Outcome.NOT_MET && !result.best().options().isEmpty()) {
      String name = result.outcome() == Outcome.MET ? NAME : UNVERIFIED;
      String text = String.join("\n", lines(result)) + "\n";
      DurableFile.replace(run.resolve(name), text);
    }
  }

  private static List<String> lines(TuneResult result) {
    String answer = new TuneWords(result).answer();
    List<String> lines = new ArrayList<>();
    if (result.outcome() != Outcome.MET) {
      lines.add("# UNVERIFIED: the best setting found, but not shown to meet the objective.");
    }
    lines.add("# ackmark tune, asked for " + result.requirement());
    Wrapping.lines(answer, WIDTH, 0).forEach(line -> lines.add("# " + line));
    result.best().replicationWithoutLink().ifPresent(it -> lines.add(REPLICATION + ": " + it));
    if (result.best().shards() != null) {
      lines.add("# shards: " + result.best().shards());
    }
    Map<String, String> options = result.best().options();
    boolean quoted = options.containsKey(LOG);
    options.forEach(
        (key, value) -> lines.add(key + ": " + (quoted ? JsonText.pretty(value).strip() : value)));
    return lines;
  }

  /** Returns the lines for a third-party log. */
  public static Map<String, String> settingsOf(LogProvider log) {
    return new TreeMap<>(
        Map.of(LOG, log.name(), "settings", log.settings().orElse("its defaults")));
  }

  /** Returns whether the file names a third-party log. Blocks while it reads. */
  public static boolean isOfThirdParty(Path file) {
    return TextFile.read(file, "file of settings")
        .lines()
        .anyMatch(line -> line.startsWith(LOG + ": \""));
  }

  /** Returns the number of shards in that file; empty for a single log. Blocks while it reads. */
  public static Optional<String> shards(Path file) {
    return SHARDS
        .matcher(TextFile.read(file, "file of settings"))
        .results()
        .map(it -> it.group(1))
        .findFirst();
  }

  /** Returns the replication in that file; empty for a single log. Blocks while it reads. */
  public static Optional<Replication> replication(Path file) {
    String text = TextFile.read(file, "file of settings");
    return Stream.of(KEY, COMMENT)
        .flatMap(form -> form.matcher(text).results())
        .findFirst()
        .map(line ->
            line.group(1).replaceFirst("\\h#.*", "").replaceAll("^[\\h\"']+|[\\h\"']+$", ""))
        .flatMap(Replication::labelled);
  }

  /** Returns the file with the setting that a run recommends; empty if it recommends none. */
  public static Optional<Path> in(Path run) {
    return Optional.of(run.resolve(NAME)).filter(Files::exists);
  }

  /** Returns the file with the best setting of an inconclusive run; empty for other runs. */
  public static Optional<Path> unverifiedIn(Path run) {
    return Optional.of(run.resolve(UNVERIFIED)).filter(Files::exists);
  }
}
