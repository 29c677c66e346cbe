package org.ackmark.bench.run;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.process.Plugin;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Run;
import org.ackmark.wal.spi.LogProvider;

/**
 * One build of a user's logs. Immutable.
 *
 * @param name what the user calls it: a reference, or the name of a jar or directory
 * @param git its commit; null if that is not known
 * @param plugins its jars and directories
 * @param logs its logs in all their settings; empty if it has none yet
 */
record LogBuild(String name, Run.Git git, List<Plugin> plugins, List<LogProvider> logs) {
  LogBuild {
    plugins = List.copyOf(plugins);
    logs = List.copyOf(logs);
  }

  Optional<LogProvider> log(String wanted) {
    return logs.stream().filter(log -> log.name().equals(wanted)).findFirst();
  }

  /** Returns its commit, or else its name with the hash of its code. */
  String title() {
    if (git != null) {
      return ArmHosts.title(git);
    }
    return logs.isEmpty()
        ? name
        : "%s (code %.8s)".formatted(name, LogSpec.of(logs.getFirst()).codeVersion().orElseThrow());
  }
}
