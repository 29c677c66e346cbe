package org.ackmark.bench.crash.lab;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.bench.input.TextFile;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.crash.FailingState;

/**
 * Sorts the failing states of third-party logs into groups. A state joins the known flaw that
 * covers it. All others with one kind of symptom form one group, named after a circumstance that
 * they all share. So a flaw that strikes only at a roll gets a name that does not cover a missing
 * sync. Thread-safe.
 */
public final class FailureGroups {

  private final Set<String> knownFlaws;
  private final Map<List<String>, Group> groups = new HashMap<>(); // guarded by this

  /** A group, whose name may widen with each state. */
  public static final class Group {
    public final int number;
    public final boolean known;
    private final List<String> names;

    private Group(int number, boolean known, List<String> names) {
      this.number = number;
      this.known = known;
      this.names = new CopyOnWriteArrayList<>(names);
    }

    public String name() {
      return names.getFirst();
    }

    public boolean covers(Symptom symptom) {
      return symptom.names().contains(name());
    }

    public FailingState label(FailingState state) {
      return state.withGroup(new FailingState.Group(name(), known));
    }
  }

  public FailureGroups(Set<String> knownFlaws) {
    this.knownFlaws = Set.copyOf(knownFlaws);
  }

  /**
   * Reads a file with the name of one group on each line, and comments after {@code #}.
   *
   * @throws UsageException if it can't be read, or a line is no name
   */
  public static Set<String> read(Path file) {
    Set<String> names = new HashSet<>();
    for (String line : TextFile.read(file, "file of known flaws").lines().toList()) {
      String name = line.replaceAll("(?s)#.*|^\\h+|\\h+(?=#|$)", "");
      if (Symptom.NAME.matcher(name).matches()) {
        names.add(name);
      } else if (!name.isEmpty()) {
        throw new UsageException(
            "%s: '%s' names no group of failures; write one on each line, such as power:torn-tail"
                .formatted(file, name));
      }
    }
    return names;
  }

  /** Adds a failing state, and returns its group. */
  public synchronized Group add(String log, String fileSystem, Symptom symptom) {
    Optional<String> known = symptom.names().stream().filter(knownFlaws::contains).findFirst();
    Group group =
        groups.computeIfAbsent(
            List.of(log, fileSystem, known.orElse(symptom.kind())),
            _ ->
                new Group(
                    groups.size() + 1,
                    known.isPresent(),
                    known.map(List::of).orElse(symptom.names())));
    group.names.retainAll(symptom.names());
    return group;
  }

  /** Returns a warning about the known flaws that no state has shown; empty if there is none. */
  public synchronized Optional<String> unseen() {
    return knownFlaws.stream()
        .filter(name -> groups.values().stream().noneMatch(it -> it.name().equals(name)))
        .sorted()
        .reduce((some, next) -> some + ", " + next)
        .map("these known flaws did not show; remove those that are fixed: "::concat);
  }
}
