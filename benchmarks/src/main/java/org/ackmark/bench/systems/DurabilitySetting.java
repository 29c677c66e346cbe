package org.ackmark.bench.systems;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/**
 * One durability configuration of a storage system, such as PostgreSQL's {@code fsync = off}, with
 * its sync behaviour and possible data loss. Immutable.
 *
 * @param set the parameter names and values that make up this configuration
 * @param also other parameter values, as {@code name=value}, that behave in the same way
 * @param ignores parameters whose values do not change its losses
 * @param onlyIf what must be set beside the lines that a user pasted; absent if nothing
 * @param policy when the log is synced
 * @param syncs number of syncs that a commit or group waits for
 * @param timer whether a commit waits for a group commit timer
 * @param topology the only deployment in which {@code loses} holds; absent if it holds in all
 * @param when further conditions of {@code loses}; absent if there are none
 * @param damages whether a crash may damage the files beyond repair
 * @param copies how the data is replicated; absent if the setting does not concern replication
 * @param variant the variant of Ackmark's log that is most similar to this configuration
 * @param equal whether that variant syncs at the same times and gives the same guarantee
 * @param note further advice; absent if there is none
 * @param lines the lines to add to the system's configuration, if a user's file gives them. The
 *     built-in systems have none, because a line that is right can still destroy existing data
 */
@RecordBuilder
record DurabilitySetting(
    Map<String, String> set,
    List<String> also,
    List<String> ignores,
    String onlyIf,
    @JsonProperty("default") boolean usual,
    Variant.Policy policy,
    SyncCall sync,
    int syncs,
    boolean timer,
    LossByCrash loses,
    String topology,
    String when,
    boolean damages,
    Copies copies,
    String variant,
    boolean equal,
    String note,
    String source,
    Evidence evidence,
    List<String> lines)
    implements DurabilitySettingBuilder.With {

  DurabilitySetting {
    set = Collections.unmodifiableMap(new LinkedHashMap<>(set));
    also = List.copyOf(also);
    ignores = List.copyOf(ignores);
    lines = List.copyOf(lines);
  }

  /** The copies that must have a write before it is acknowledged. */
  record Copies(int n, int w, Level level) {}

  /**
   * Returns what an acknowledged write survives if all copies that acknowledged it crash at once.
   */
  @JsonProperty
  public Guarantee guarantee() {
    return loses.guarantee();
  }

  /** Returns the setting as people write it: {@code appendonly = yes, appendfsync = always}. */
  String title() {
    return title(set);
  }

  static String title(Map<String, String> set) {
    return set.entrySet().stream()
        .map(each -> each.getKey() + " = " + each.getValue())
        .collect(Collectors.joining(", "));
  }

  /** Returns the {@link #title} for a reader. */
  String label() {
    return MeasuredSetting.label(title());
  }

  /**
   * Returns whether it can be recommended to users who accept its loss. A setting that never syncs,
   * and differs from Ackmark's own logs, may leave data damaged beyond repair, not only out of
   * date.
   */
  boolean advisable() {
    return !damages && (policy != Variant.Policy.NEVER || equal);
  }

  /** Returns whether another {@link #title} contains all names and values of this setting. */
  boolean isPartOf(String title) {
    return List.of(title.split(", ")).containsAll(List.of(title().split(", ")));
  }

  /** Returns whether a configuration includes this setting. */
  boolean appliesTo(Map<String, String> configured) {
    return configured.entrySet().containsAll(set.entrySet());
  }

  /** Returns the values that this setting has under the names that a test accepts. */
  Stream<String> valuesOf(Predicate<String> name) {
    Stream<Map.Entry<String, String>> others =
        also.stream()
            .map(each -> each.split("=", 2))
            .map(each -> Map.entry(each[0].strip(), each[1].strip()));
    return Stream.concat(set.entrySet().stream(), others)
        .filter(each -> names(each.getKey()).anyMatch(name))
        .map(Map.Entry::getValue);
  }

  Stream<String> names() {
    return set.keySet().stream().flatMap(DurabilitySetting::names);
  }

  /**
   * Splits a key with several names for the same setting: {@code flush.ms (log.flush.interval.ms)}.
   */
  static Stream<String> names(String key) {
    return Stream.concat(
            Stream.of(key, key.replaceAll("[()]", "")), Stream.of(key.split("[\\s(),]+")))
        .filter(name -> !name.isEmpty())
        .distinct();
  }

  String timing() {
    String each = (syncs > 1 ? syncs : "one") + " " + sync.label();
    boolean waits = guarantee() == Guarantee.POWER_LOSS;
    return switch (policy) {
      case PER_COMMIT -> each + " for each commit";
      case GROUP, PIPELINED_GROUP -> each + " for all waiting commits";
      case INTERVAL ->
          sync == SyncCall.NONE
              ? "never for a commit; data is written periodically"
              : sync.label() + " at an interval" + (waits ? ", and the commit waits for it" : "");
      case NEVER, NONE -> sync == SyncCall.NONE ? "never" : "commits do not wait for a sync";
    };
  }

  boolean waits() {
    return policy == Variant.Policy.PER_COMMIT
        || policy == Variant.Policy.GROUP
        || guarantee() == Guarantee.POWER_LOSS;
  }

  /** Returns whether a commit waits for a timer before its sync begins. */
  boolean waitsForTimer() {
    return (timer || policy == Variant.Policy.INTERVAL) && waits();
  }

  /** Describes what it survives, and what worse crashes may lose. */
  String worth() {
    return loses.worth() + (damages ? "; the files may be damaged beyond repair" : "");
  }

  /** Describes what it survives in a few words. */
  String survives() {
    return Phrases.joined(" ", Words.survived(guarantee()), topology);
  }

  /** Describes the copies; empty if the setting is not about them. */
  String replication() {
    return copies == null
        ? ""
        : "%s of %s replicas must have %s the record"
            .formatted(copies.w(), copies.n(), copies.level().name().toLowerCase(Locale.ROOT));
  }

  /** The call by which a system makes its log durable. */
  enum SyncCall {
    /** No sync; the kernel decides when to write. */
    NONE("none"),
    /** Syncs the data, and the metadata that is needed to find it. */
    FDATASYNC("fdatasync"),
    /** Syncs the data and all metadata. */
    FSYNC("fsync"),
    /** Each write returns when it is durable. */
    DSYNC("O_DSYNC"),
    /** Like {@link #DSYNC}, but bypasses the page cache. */
    DIRECT_DSYNC("O_DIRECT|O_DSYNC"),
    /** Syncs the pages of a mapped file. */
    MSYNC("msync");

    private final String label;

    SyncCall(String label) {
      this.label = label;
    }

    public boolean isMade() {
      return this != NONE;
    }

    @JsonValue
    public String label() {
      return label;
    }
  }
}
