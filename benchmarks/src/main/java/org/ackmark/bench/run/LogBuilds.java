package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.wal.spi.LogProvider;

/**
 * The two builds of a user's logs that a run compares. Any other log is the same in all arms.
 * Immutable.
 *
 * @param names the candidate's logs that are measured unless the user names others
 */
record LogBuilds(LogBuild base, LogBuild candidate, List<String> names) {
  LogBuilds {
    names = List.copyOf(names);
  }

  /** Returns the base's version of a log, with its own guarantee and settings. */
  LogSpec inBase(LogSpec log) {
    Optional<LogProvider> own = log.provider().flatMap(_ -> candidate.log(log.name()));
    if (own.isEmpty()) {
      return log;
    }
    return base.log(log.name())
        .map(it -> new Sharding(log.shards(), 0, Set.of()).of(LogSpec.of(it)))
        .orElseGet(() -> LogSpec.missing(own.get(), "the base has no log '" + log.name() + "'"));
  }

  /** Returns the plugins for the JVMs of the base, which must not see those of the candidate. */
  List<Plugin> pluginsOfBase() {
    Stream<Plugin> others =
        ClassPath.plugins().stream().filter(plugin -> !candidate.plugins().contains(plugin));
    return Stream.concat(base.plugins().stream(), others).toList();
  }

  /** Returns a sentence for each log whose comparison is not what a user would assume. */
  List<String> notes(List<LogSpec> measured) {
    List<String> notes = new ArrayList<>();
    for (LogSpec log : measured) {
      LogSpec before = inBase(log);
      if (before.missing().isPresent()) {
        notes.add(before.missing().get() + ", so it is measured but can't be compared");
      } else if (before.guarantee() != log.guarantee()) {
        notes.add(
            "%s declares the guarantee %s in the base, but %s in the candidate"
                .formatted(log.name(), before.walGuarantee(), log.walGuarantee()));
      } else if (before.codeVersion().equals(log.codeVersion())) {
        notes.add(log.name() + " has the same code in both builds; any difference is noise");
      }
    }
    return notes;
  }
}
