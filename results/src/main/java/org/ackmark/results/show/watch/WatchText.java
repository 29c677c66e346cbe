package org.ackmark.results.show.watch;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.Names;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.judge.watch.WatchVerdict;
import org.ackmark.results.judge.watch.WatchedDisk;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Room;
import org.ackmark.results.text.Tone;

/**
 * Describes the result of {@code ackmark watch}: the tables first, then the {@link Conclusions}.
 */
public final class WatchText {
  private static final int MAX_FAMILIES = 10;
  private static final int MAX_MOMENTS = 4;
  private static final int MAX_ITEMS = 5;
  private static final int INDENT = 2;
  private static final int MIN_NAME_WIDTH = 8;
  private static final int MAX_NAME_WIDTH = 200;

  private static final Set<FamilyColumn> HABITS =
      EnumSet.range(FamilyColumn.METHOD, FamilyColumn.UNSYNCED);
  private static final Set<FamilyColumn> TIMES =
      EnumSet.range(FamilyColumn.WRITE_P50, FamilyColumn.SYNC_MAX);

  private final WatchResult result;
  private final WatchWords words;

  public WatchText(WatchResult result) {
    this.result = result;
    this.words = new WatchWords(result);
  }

  public static Document document(WatchResult result) {
    return new WatchText(result).all();
  }

  private Document all() {
    Document text = new Document(INDENT).strong(words.head() + ".");
    words.lostEvents().ifPresent(lost -> text.warning("WARNING: " + lost));
    text.apart(families())
        .apart(list("Failed calls", words.failures()))
        .apart(list("Renames without a sync", words.unsyncedRenames()));
    if (!result.slowest().isEmpty()) {
      List<SlowCall> slowest = result.slowest().stream().limit(MAX_MOMENTS).toList();
      text.space().heading("Slowest moments").table(moments(Columns.of(slowest).marked(_ -> "")));
    }
    text.apart(list("Not seen", words.unseen())).space();
    Conclusions.of(result).forEach(text::strong);
    return text.paragraph(
        WatchVerdict.of(result).passed() ? Tone.FAINT : Tone.WARNING, words.verdict());
  }

  private Document families() {
    List<FileFamily> shown = result.families().stream().limit(MAX_FAMILIES).toList();
    Document text = new Document(INDENT);
    if (shown.isEmpty()) {
      return text;
    }
    text.fitted(room -> table(shown, HABITS, room));
    more(result.families().size() - shown.size()).ifPresent(text::paragraph);
    text.space().fitted(room -> table(shown, TIMES, room));
    return words.legend(shown).isEmpty() ? text : text.faint(words.legend(shown));
  }

  /** The names get what the figures leave, and lose their middle rather than their end. */
  private Document table(List<FileFamily> families, Set<FamilyColumn> columns, Room room) {
    for (int width = MAX_NAME_WIDTH; ; width--) {
      int longest = width;
      Columns<FileFamily> table =
          Columns.of(families).ruled().text("files", it -> Names.shown(it.name(), longest, "…"));
      columns.forEach(column -> column.addTo(table, result));
      if (width == MIN_NAME_WIDTH || room.fits(table)) {
        return new Document().table(table);
      }
    }
  }

  /** Returns every column of every family, by disk. */
  public Columns<FileFamily> files() {
    List<FileFamily> byDisk =
        Groups.by(result.families(), result::disk).values().stream().flatMap(List::stream).toList();
    Columns<FileFamily> table =
        Columns.of(byDisk)
            .grouped(family -> result.disk(family).map(this::title).orElse("unknown disk"))
            .text("files", WatchText::withTraits)
            .exactly(family -> Objects.requireNonNullElse(family.path(), family.name()));
    EnumSet.allOf(FamilyColumn.class).forEach(column -> column.addTo(table, result));
    return table;
  }

  private String title(WatchedDisk disk) {
    String state =
        disk.memory()
            ? "in memory, never durable"
            : "busy syncing " + Quantities.percent(result.syncingPercent(disk)) + " of the time";
    return Phrases.joined(" · ", disk.name(), disk.fileSystem(), state);
  }

  private static String withTraits(FileFamily family) {
    return Phrases.joined(
        ", ",
        family.name(),
        family.kind() == FileFamily.Kind.FOLDERS ? "directory" : null,
        family.direct() ? "O_DIRECT" : null,
        family.mapped() ? "mapped" : null);
  }

  /** Adds the columns that describe slow calls to a table. */
  public Columns<SlowCall> moments(Columns<SlowCall> table) {
    return table
        .number("took", words::took)
        .number("at", words::since)
        .text("UTC", words::timeOfDay)
        .sentence("what waited", words::waited);
  }

  private static Document list(String heading, List<String> items) {
    Document text = items.isEmpty() ? new Document() : new Document().heading(heading);
    items.stream().limit(MAX_ITEMS).forEach(item -> text.beside("- ", item));
    more(items.size() - MAX_ITEMS).ifPresent(more -> text.beside("- ", more));
    return text;
  }

  private static Optional<String> more(int count) {
    return Optional.of("and " + Quantities.number(count) + " more, in " + WatchResult.FILE)
        .filter(_ -> count > 0);
  }
}
