package org.ackmark.results.show.crash;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.SettingLoss;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.text.Document;

/** What a reader must know beside the cells of {@link SystemsTable}. Pure. */
final class SystemNotes {
  private static final String REPAIR = "redis-check-aof --fix";

  private SystemNotes() {}

  static Document of(Collection<MeasuredSetting> settings) {
    Document text = new Document(2);
    String speeds = systems(settings, it -> it.costs().stream().anyMatch(c -> is(c.bundled())));
    String losses = systems(settings, it -> it.allLosses().anyMatch(loss -> is(loss.bundled())));
    String bundled =
        Phrases.joined(
            "; ",
            speeds.isEmpty() ? null : "the speeds" + speeds,
            losses.isEmpty() ? null : "the losses" + losses);
    if (!bundled.isEmpty()) {
      text.paragraph("Measured on another machine: " + bundled + ".");
    }
    settings.stream()
        .map(MeasuredSetting::knownLoss)
        .filter(Objects::nonNull)
        .distinct()
        .forEach(loss -> text.warning(LossLabels.FLAWED + ": " + loss));
    settings.stream()
        .flatMap(MeasuredSetting::allLosses)
        .flatMap(SystemNotes::causes)
        .distinct()
        .forEach(text::paragraph);
    return text;
  }

  private static boolean is(Boolean flag) {
    return Boolean.TRUE.equals(flag);
  }

  /** Names the systems that have such a setting; empty if there are none. */
  private static String systems(Collection<MeasuredSetting> all, Predicate<MeasuredSetting> test) {
    List<String> names = all.stream().filter(test).map(MeasuredSetting::system).distinct().toList();
    if (names.isEmpty()) {
      return "";
    }
    boolean every = all.stream().map(MeasuredSetting::system).allMatch(names::contains);
    return every && names.size() > 2 ? " of all systems" : " of " + Phrases.listed("and", names);
  }

  /** Both were reproduced without Ackmark; results/DATABASES.md has the evidence. */
  private static Stream<String> causes(SettingLoss loss) {
    if (loss.setup() != null && String.valueOf(loss.setup().adds()).contains(REPAIR)) {
      return Stream.of(
          "Redis may need a repair after a crash: %s. Its losses are those after that repair."
              .formatted(REPAIR));
    }
    boolean byKernel =
        loss.system().equals("SQLite")
            && loss.fault() == CrashClass.EIO
            && loss.fileSystem().equals("ext4")
            && loss.kernel().startsWith("Linux 6.18")
            && !loss.keptAcknowledged();
    return byKernel
        ? Stream.of("SQLite's loss after eio is caused by ext4 in Linux 6.18, not by SQLite.")
        : Stream.empty();
  }
}
