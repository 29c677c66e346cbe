package org.ackmark.bench.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.KnobTexts;
import org.ackmark.bench.profile.TunedFile;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.model.ResultsException;
import org.ackmark.wal.WalOptions;
import picocli.CommandLine.Option;

/** The {@code --tuned} option, which reads a log variant and its settings from a file. */
public final class TunedOption {
  @Option(
      names = "--tuned",
      description =
          "Use the log settings in this file, such as the tuned.yaml that ackmark tune writes.")
  private Path file;

  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  public Optional<WalOptions> setting() {
    if (file == null) {
      return Optional.empty();
    }
    if (!Files.exists(file)) {
      throw new UsageException("--tuned: there is no file " + file);
    }
    try {
      return Optional.of(WalOptions.read(file));
    } catch (IllegalArgumentException e) {
      String why =
          TunedFile.isOfThirdParty(file)
              ? file + " names a third-party log; pass that name to --log instead"
              : e.getMessage();
      throw new UsageException("--tuned: " + why, e);
    } catch (IOException e) {
      throw new UsageException("--tuned: " + ResultsException.unreadable(file, e).getMessage(), e);
    }
  }

  /** Returns how the log is replicated; empty for a single log, or if no file was given. */
  public Optional<Replication> replication() {
    try {
      return setting().isEmpty() ? Optional.empty() : TunedFile.replication(file);
    } catch (IllegalArgumentException e) {
      throw new UsageException("--tuned: the replication in " + file + " " + e.getMessage(), e);
    }
  }

  /** Returns the number of shards in the file; empty for a single log, or if no file was given. */
  public Optional<Change> shards() {
    return setting()
        .flatMap(_ -> TunedFile.shards(file))
        .map(it -> Change.ofWorkloads("--tuned " + file, "shards", it));
  }

  /** Returns the variant in the file; without a file the named variants. */
  public List<String> variants(List<String> named) {
    if (file != null && !named.isEmpty()) {
      throw new UsageException("--tuned already sets the variant; omit --variant");
    }
    return setting().map(setting -> List.of(setting.variant().label())).orElse(named);
  }

  /** Returns the settings in the file, followed by those of {@code -p}, which override them. */
  public List<String> overrides(List<String> given) {
    Map<String, String> knobs = setting().map(KnobTexts::of).orElse(Map.of());
    return Stream.concat(knobs.entrySet().stream().map(Object::toString), given.stream()).toList();
  }

  /** Returns the same for a profile, which then measures only the variant in the file. */
  public List<Change> changes(List<String> given) {
    List<Change> changes = new ArrayList<>();
    setting()
        .ifPresent(one -> {
          changes.add(Change.of("--tuned " + file, "variants", one.variant().label()));
          KnobTexts.of(one)
              .forEach((key, text) -> changes.add(Change.of("--tuned " + file, key, text)));
        });
    changes.addAll(Change.parse(given));
    return changes;
  }
}
