package org.ackmark.bench.crash.cause;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.crash.Timeline;
import org.ackmark.results.judge.crash.Timeline.Event;
import org.ackmark.results.judge.crash.Timeline.Kind;

/**
 * Selects the events to show in the timeline of a failed crash test: the system calls that caused
 * the failure, the adjacent events, and the last events before the crash. Not thread-safe; single
 * use.
 */
final class LastEvents {
  private static final int MAX_EVENTS = 60;
  private static final int MAX_FILES = 8;
  private static final int NEIGHBOURS = 8; // on each side of the blamed call

  private final Crash crash;
  private final Set<FileCall> lacking;
  private final Set<Event> chosen = new LinkedHashSet<>();
  private final Set<String> files = new HashSet<>();
  private final List<Event> before = new ArrayList<>();

  /**
   * Collects the events before the cut.
   *
   * @param matters selects the files that are worth showing
   * @param lost the oldest lost acknowledgement
   */
  LastEvents(
      CallModel model,
      Operations operations,
      Crash crash,
      LostChanges damage,
      Optional<Ack> lost,
      LongPredicate matters) {
    this.crash = crash;
    long cutNs = crash.cutNs();
    lacking =
        model.changes().stream()
            .filter(damage::lacks)
            .map(Change::call)
            .collect(Collectors.toSet());
    chosen.add(instant(Kind.CUT, "crash", cutNs, false));
    model
        .calls(0, cutNs)
        .filter(call -> kind(call) == Kind.SYNC || matters.test(call.file()))
        .forEach(call -> before.add(event(call)));
    crash.flushesNs().forEach(ns -> before.add(instant(Kind.FLUSH, "flush", ns, false)));
    for (Ack ack : operations.acks()) {
      boolean isLost = lost.filter(ack::equals).isPresent();
      Event event = instant(Kind.ACK, ack.label(), ack.ackedNs(), isLost);
      if (ack.ackedNs() <= cutNs) {
        before.add(event);
      }
      if (isLost) {
        chosen.add(event);
      }
    }
    before.sort(Comparator.comparingLong(Event::startNs));
  }

  Timeline around(List<Finding> causes) {
    for (Finding cause : causes) {
      add(event(cause.call()));
      cause.related().forEach(call -> add(event(call)));
    }
    if (!causes.isEmpty()) {
      int blamed = before.indexOf(event(causes.getFirst().call()));
      if (blamed >= 0) {
        before
            .subList(Math.max(0, blamed - NEIGHBOURS), Math.min(before.size(), blamed + NEIGHBOURS))
            .forEach(this::add);
      }
    }
    for (Event event : before.reversed()) {
      if (!add(event)) {
        break;
      }
    }
    return new Timeline(chosen.stream().sorted(Comparator.comparingLong(Event::startNs)).toList());
  }

  private boolean add(Event event) {
    boolean newFile = event.file() != null && !files.contains(event.file());
    if (chosen.size() == MAX_EVENTS || (newFile && files.size() == MAX_FILES)) {
      return false;
    }
    if (newFile) {
      files.add(event.file());
    }
    chosen.add(event);
    return true;
  }

  private Event instant(Kind kind, String label, long atNs, boolean lost) {
    return new Event(kind, null, label, atNs - crash.cutNs(), atNs - crash.cutNs(), lost);
  }

  private Event event(FileCall call) {
    return new Event(
        kind(call),
        call.path().isEmpty() ? Names.TOP : call.path(),
        call.name() + (call.newPath().isEmpty() ? "" : " to " + call.newPath()),
        call.startNs() - crash.cutNs(),
        Math.max(call.startNs(), call.endNs()) - crash.cutNs(),
        lacking.contains(call));
  }

  private static Kind kind(FileCall call) {
    return switch (call.kind()) {
      case SYNC, SYNC_ALL -> Kind.SYNC;
      case CREATE, RENAME, LINK, SYMLINK, UNLINK, MKDIR, RMDIR -> Kind.NAME;
      default -> Kind.WRITE;
    };
  }
}
