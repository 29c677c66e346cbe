package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.crash.lab.FailureGroups.Group;
import org.ackmark.bench.crash.lab.SavedState.Contents;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.FailingState;
import org.ackmark.results.judge.crash.FailingStateBuilder;

/**
 * Saves the files of the first few crashes in which a log violated its durability guarantee, for
 * later inspection. Thread-safe.
 */
public final class Failures {
  /** A few states suffice, and a broken log fails in thousands of them. */
  private static final int MAX_STATES = 3;

  private final Path folder; // null to store none
  private final List<FailingState> kept = new ArrayList<>(); // guarded by this
  private IOException unwritable; // guarded by this
  private final Map<Group, Failures> ofGroups = new LinkedHashMap<>(); // guarded by this
  private final Group group; // null unless it keeps the one state of a group

  /** Stores states in new directories in {@code folder}, which need not exist. */
  public Failures(Path folder) {
    this(folder, null);
  }

  private Failures(Path folder, Group group) {
    this.folder = folder;
    this.group = group;
  }

  /** Returns the part that stores one state of a group, however many others there are. */
  public synchronized Failures of(Group which) {
    return ofGroups.computeIfAbsent(which, _ -> new Failures(folder, which));
  }

  /** Returns an instance that stores nothing, for logs that are expected to fail. */
  public static Failures forgotten() {
    return new Failures(null);
  }

  /**
   * Stores a state, unless there are enough.
   *
   * @param position when the crash happened, in words
   */
  public synchronized void add(
      SavedState state,
      Contents contents,
      CrashClass crashClass,
      String fileSystem,
      RecoveryFinding found,
      String position) {
    if (folder == null || kept.size() >= (group == null ? MAX_STATES : 1) || unwritable != null) {
      return;
    }
    String label = state.subject().label();
    String name =
        "%s-%s-%s"
            .formatted(crashClass.label(), label, group == null ? kept.size() + 1 : group.number);
    Path place = folder.resolve(name);
    try {
      DirectoryTrees.delete(place); // that of an earlier round or attempt
      state.save(place, contents.files());
    } catch (IOException e) {
      unwritable = e;
      return;
    }
    kept.add(
        FailingStateBuilder.builder()
            .variant(label)
            .crashClass(crashClass)
            .fileSystem(fileSystem)
            .found(state.found())
            .lsn(found.lsn() + 1)
            .position(position)
            .replay(ReplayCommand.of(place))
            .build());
  }

  /** Returns the stored states. Throws if one of them could not be written. */
  public synchronized List<FailingState> kept() throws IOException {
    if (unwritable != null) {
      throw unwritable;
    }
    List<FailingState> all = new ArrayList<>(kept);
    for (Failures part : ofGroups.values()) {
      part.kept().forEach(state -> all.add(part.group.label(state)));
    }
    return all;
  }
}
