package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/** Says before a run where it will not measure what the name or setting of a log suggests. */
record SettingNotes(Profile profile) {
  private static final int MAX_NAMED = 3;

  List<String> all() {
    return named(this::outlastsWindow)
        .map(logs ->
            "the async.interval of %s is longer than a measurement (%s), which misses the periodic sync; raise it with -p observation.time"
                .formatted(logs, Quantities.exactTime(profile.limits().timeNs())))
        .stream()
        .toList();
  }

  private boolean outlastsWindow(Point point) {
    return profile.showsResults()
        && point.log().defersSyncs()
        && point.log().options().orElseThrow().intervalNs() > profile.limits().timeNs();
  }

  private Optional<String> named(Predicate<Point> which) {
    List<String> logs =
        profile.points().stream().filter(which).map(it -> it.log().name()).distinct().toList();
    return logs.isEmpty() ? Optional.empty() : Optional.of(Phrases.first(MAX_NAMED, ", ", logs));
  }
}
