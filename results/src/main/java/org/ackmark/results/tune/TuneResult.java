package org.ackmark.results.tune;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.Checks;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.tune.TunedSetting.Place;

/**
 * What a search for a setting was asked, and what it found: the content of {@code tune.json}.
 * Immutable.
 *
 * @param requirement all that was asked, as it can be asked again
 * @param bounds of response times, such as {@code p99<2ms}; absent for none
 * @param p99LimitNs the one of the 99th percentile; absent for none
 * @param ratePerSecond that was to be held; absent if the highest was sought
 * @param mostLostNs the time whose writes may be lost; absent for no bound
 * @param mostLostBytes the same in bytes
 * @param crash in which, to follow "when"
 * @param settle what would settle it where the outcome is open; absent elsewhere
 * @param notes what else is worth knowing, a sentence each; absent in files of earlier versions
 * @param settings all that were looked at, the best first
 * @param curves response times against each knob; absent in files of earlier versions
 * @param skippedKnobs the knobs that can't matter here, each with the reason; absent likewise
 */
public record TuneResult(
    String requirement,
    Outcome outcome,
    String bounds,
    Long p99LimitNs,
    Long ratePerSecond,
    Long mostLostNs,
    Long mostLostBytes,
    String crash,
    String settle,
    List<String> notes,
    List<TunedSetting> settings,
    List<KnobCurve> curves,
    List<String> skippedKnobs) {
  private static final String FILE = "tune.json";

  public TuneResult {
    Checks.text("requirement", requirement);
    Checks.present("outcome", outcome);
    Checks.text("crash", crash);
    notes = notes == null ? List.of() : List.copyOf(notes);
    settings = List.copyOf(settings);
    curves = curves == null ? List.of() : List.copyOf(curves);
    skippedKnobs = skippedKnobs == null ? List.of() : List.copyOf(skippedKnobs);
    Place first = settings.isEmpty() ? null : settings.getFirst().place();
    if (first != (outcome == Outcome.MET ? Place.RECOMMENDED : Place.NEAREST)) {
      throw new IllegalArgumentException("outcome=" + outcome + " with " + first + " first");
    }
  }

  /** Returns a copy with more notes after its own. */
  public TuneResult withNotes(List<String> more) {
    return new TuneResult(
        requirement,
        outcome,
        bounds,
        p99LimitNs,
        ratePerSecond,
        mostLostNs,
        mostLostBytes,
        crash,
        settle,
        Stream.concat(notes.stream(), more.stream()).toList(),
        settings,
        curves,
        skippedKnobs);
  }

  /** Writes it: replaced as a whole, synced. */
  public void write(RunDirectory directory) {
    directory.write(FILE, this);
  }

  /** Reads it; empty if the run has none. */
  public static Optional<TuneResult> read(RunDirectory directory) {
    return directory.exists(FILE)
        ? Optional.of(directory.object(FILE, TuneResult.class))
        : Optional.empty();
  }

  /** The recommended setting, or the one that comes nearest. */
  public TunedSetting best() {
    return settings.getFirst();
  }

  /** Returns the settings without the slower values of a variant's knobs, which the curves show. */
  public List<TunedSetting> notable() {
    Set<List<String>> seen = new HashSet<>();
    return settings.stream()
        .filter(each ->
            seen.add(Arrays.asList(each.options().get("variant"), each.replication()))
                || each.place() != Place.RULED_OUT
                || each.inUse()
                || each.options().isEmpty()
                || curves.isEmpty())
        .toList();
  }

  /** What a looser requirement would buy, if that was measured. */
  public Optional<TunedSetting> looser() {
    return at(Place.LOOSER).filter(setting -> setting.p99Ns() != null).findFirst();
  }

  /** Whether a setting may lose no more than was allowed. */
  public boolean allows(TunedSetting setting) {
    return within(setting.mayLoseNs(), mostLostNs) && within(setting.mayLoseBytes(), mostLostBytes);
  }

  private static boolean within(Long value, Long most) {
    return most == null || value != null && value <= most;
  }

  public Stream<TunedSetting> at(Place place) {
    return settings.stream().filter(setting -> setting.place() == place);
  }
}
