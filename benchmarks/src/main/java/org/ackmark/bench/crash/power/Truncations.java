package org.ackmark.bench.crash.power;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.ackmark.bench.machine.trace.FileCall;
import org.ackmark.results.crash.Cause;
import org.ackmark.results.crash.Diagnosis;
import org.ackmark.results.crash.Timeline;
import org.ackmark.results.crash.Timeline.Event;
import org.ackmark.results.crash.Timeline.Kind;

/**
 * Simulates crashes immediately after a file is truncated to zero length. Such a crash leaves the
 * file empty if the file system has committed the truncation to its journal, and the program has
 * not yet rewritten the file. A test run rarely hits this case, because the rewrite follows within
 * microseconds. This class therefore constructs the case: it takes the disk image from just before
 * the truncation, and empties the file in that image. Immutable.
 */
final class Truncations {
  private static final int MAX_STATES = 2;

  private final BlockTrace trace;
  private final NavigableMap<Integer, FileCall> byCut = new TreeMap<>();

  Truncations(BlockTrace trace, List<FileCall> calls) {
    this.trace = trace;
    long endNs = trace.atNs(trace.events().size() - 1);
    Map<String, Long> newHolders = new HashMap<>(); // the files that the run gave a name
    boolean pending = false; // the same commit would save other changes, which these states lack
    for (FileCall call : calls) {
      if (call.failed() || call.endNs() - endNs >= 0) {
        continue;
      }
      if (!pending
          && empties(call)
          && newHolders.getOrDefault(call.path(), call.file()) == call.file()) {
        byCut.putIfAbsent(trace.firstAfter(call.startNs()), call);
      }
      switch (call.kind()) {
        case CREATE -> newHolders.put(call.path(), call.file());
        case RENAME, LINK -> newHolders.put(call.newPath(), call.file());
        default -> {}
      }
      pending =
          switch (call.kind()) {
            case CREATE, RENAME, LINK, SYMLINK, UNLINK, MKDIR, RMDIR, TRUNCATE -> true;
            default -> pending && !commitsTheJournal(call);
          };
    }
  }

  /** Returns false for a name that a trace can't tell from others: it shows dots for such bytes. */
  private static boolean empties(FileCall call) {
    String bytes = new String(call.path().getBytes(UTF_8), ISO_8859_1);
    return call.kind() == FileCall.Kind.TRUNCATE
        && call.length() == 0
        && bytes.chars().noneMatch(Character::isISOControl);
  }

  /** Neither an fdatasync of an overwrite nor a sync of a clean file commits it. */
  private boolean commitsTheJournal(FileCall call) {
    return call.kind() == FileCall.Kind.SYNC_ALL
        || call.name().equals("fsync")
            && !trace
                .writes(trace.firstAfter(call.startNs()), trace.firstAfter(call.endNs()))
                .isEmpty();
  }

  /** Returns a few states that are spread over the run. */
  List<CrashState> states() {
    List<Integer> cuts = new ArrayList<>(byCut.keySet());
    int count = Math.min(MAX_STATES, cuts.size());
    return IntStream.range(0, count)
        .mapToObj(i -> cuts.get(cuts.size() * i / count))
        .map(cut -> new CrashState(CrashState.Shape.TRUNCATED, trace.durable(cut), cut, List.of()))
        .toList();
  }

  /** Returns the time of the crash of one of the {@link #states}. */
  long atNs(CrashState state) {
    return byCut.get(state.cut()).startNs();
  }

  /** Empties the file of one of the {@link #states}, which is mounted at the directory. */
  void complete(CrashState state, Path directory) throws IOException {
    FileCall call = byCut.get(state.cut());
    Path file = directory.resolve(call.path());
    // A symbolic link may lead to a file of this machine.
    if (Files.isRegularFile(file) && file.toRealPath().startsWith(directory.toRealPath())) {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.truncate(0);
      }
    }
  }

  /** Returns why one of the {@link #states} fails, given that it passes with its file whole. */
  Diagnosis diagnosis(CrashState state) {
    FileCall call = byCut.get(state.cut());
    String sentence =
        "`%s` was truncated by `%s`, and a crash leaves it empty if the journal commits before it is rewritten; write a"
                .formatted(call.path(), call.name())
            + " new file, sync it, and rename it";
    long tookNs = call.endNs() - call.startNs();
    return new Diagnosis(
        List.of(new Cause(call.path(), call.name(), sentence, true)),
        List.of(),
        new Timeline(
            List.of(
                new Event(Kind.WRITE, call.path(), call.name() + " truncates", -tookNs, 0, false),
                new Event(Kind.CUT, null, "cut", 0, 0, false))),
        null);
  }
}
