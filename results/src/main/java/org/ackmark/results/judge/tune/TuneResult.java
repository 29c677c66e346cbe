package org.ackmark.results.judge.tune;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.SizeLatencies;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.store.RunDirectory;

/**
 * The user's requirement and the result of {@code ackmark tune}, as stored in {@code tune.json}.
 * Immutable.
 *
 * @param requirement the whole requirement, in command-line syntax
 * @param bounds the response time bounds, such as {@code p99<2ms}; absent if there are none
 * @param p99LimitNs the bound on the 99th percentile; absent if there is none
 * @param ratePerSecond the rate to sustain; absent if the highest rate was sought
 * @param mostLostNs the maximum time span of lost writes; absent if unbounded
 * @param mostLostBytes the maximum number of lost bytes; absent if unbounded
 * @param crash the kind of crash, as a clause that can follow "when"
 * @param settle advice on how to get a conclusive result; absent unless the outcome is inconclusive
 * @param notes additional notes, one sentence each; absent in files of earlier versions
 * @param settings all settings that were considered, best first
 * @param curves the response times for each tuned parameter; absent in files of earlier versions
 * @param skippedKnobs the parameters that were not tuned because they are irrelevant here, each
 *     with the reason; absent in files of earlier versions
 * @param storeKeys the number of keys in the store whose puts were timed; absent for a bare log
 * @param alternatives the verdict of each quorum or number of shards; absent unless there are
 *     several. Since 1.8
 * @param baseline the setting in use, or else the default, under the load of the best; absent if it
 *     is the best, or was not measured so. Since 1.9, like the next field
 * @param diagnoses those notes that say what limited the best setting, or give details of its tests
 * @param planNs the p99 and each bounded statistic that a later test of the recommended setting
 *     should not exceed; absent without a recommendation. Since 1.10
 * @param sizes the best setting's times for each record size; absent unless sizes were mixed
 */
@RecordBuilder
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
    List<String> skippedKnobs,
    Integer storeKeys,
    List<Alternative> alternatives,
    TunedSetting baseline,
    List<String> diagnoses,
    Map<String, Long> planNs,
    SizeLatencies sizes)
    implements TuneResultBuilder.With {
  public static final String FILE = "tune.json";

  private static final double CLEAR_GAIN = 1.5;

  public TuneResult {
    Checks.text("requirement", requirement);
    Checks.present("outcome", outcome);
    Checks.text("crash", crash);
    notes = notes == null ? List.of() : List.copyOf(notes);
    diagnoses = diagnoses == null || diagnoses.isEmpty() ? null : List.copyOf(diagnoses);
    settings = List.copyOf(settings);
    curves = curves == null ? List.of() : List.copyOf(curves);
    skippedKnobs = skippedKnobs == null ? List.of() : List.copyOf(skippedKnobs);
    Place first = settings.isEmpty() ? null : settings.getFirst().place();
    if (first != (outcome == Outcome.MET ? Place.RECOMMENDED : Place.NEAREST)) {
      throw new IllegalArgumentException("outcome=" + outcome + " with " + first + " first");
    }
  }

  /** Returns a copy with more notes after its own. */
  public TuneResult plusNotes(List<String> more) {
    return withNotes(Stream.concat(notes.stream(), more.stream()).toList());
  }

  /** Returns a copy with more notes, which count as diagnoses. */
  public TuneResult plusDiagnoses(List<String> more) {
    return plusNotes(more)
        .withDiagnoses(
            diagnoses == null ? more : Stream.concat(diagnoses.stream(), more.stream()).toList());
  }

  /** Replaces the run's {@code tune.json} atomically and syncs it. */
  public void write(RunDirectory directory) {
    directory.write(FILE, this);
  }

  /** Reads the run's {@code tune.json}; empty if it has none. */
  public static Optional<TuneResult> read(RunDirectory directory) {
    return directory.exists(FILE)
        ? Optional.of(directory.object(FILE, TuneResult.class))
        : Optional.empty();
  }

  /** Returns the limits that charts draw. A run that has only the p99 of its settings gets that. */
  public Slo drawnObjective() {
    Slo objective = Slo.stored(bounds);
    boolean known =
        best().time(objective.plotted().label()).isPresent()
            && curves.stream()
                .flatMap(it -> it.points().stream())
                .allMatch(it -> it.limitedNs() != null);
    return known || objective.plotted() == Statistic.P99 ? objective : Slo.NONE;
  }

  /** Returns the recommended setting, or the one that comes nearest. */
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

  /** Returns the setting that a looser requirement would allow, if it was measured. */
  public Optional<TunedSetting> looser() {
    return at(Place.LOOSER).filter(setting -> setting.p99Ns() != null).findFirst();
  }

  /** Omits a small gain: one short trial can't show it, and it is not worth a loss of data. */
  public Optional<TunedSetting> worthwhileLooser() {
    Long bestNs = best().p99Ns();
    return looser()
        .filter(it -> outcome != Outcome.MET || bestNs == null || CLEAR_GAIN * it.p99Ns() < bestNs);
  }

  /** Returns whether a setting's loss bounds are within the requirement. */
  public boolean allows(TunedSetting setting) {
    return setting.mayLose().within(tolerated());
  }

  /** Returns the largest loss that the requirement tolerates. */
  public LossBound tolerated() {
    return LossBound.of(mostLostNs, mostLostBytes);
  }

  public Stream<TunedSetting> at(Place place) {
    return settings.stream().filter(setting -> setting.place() == place);
  }
}
