package org.ackmark.bench.crash.cause;

import static org.ackmark.bench.crash.cause.Sentences.quoted;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Builds the message that explains which sync a program omitted before acknowledging a write, and
 * what the program did instead.
 */
record MissingSync(CallModel model, long cutNs) {
  /** A sentence or a part of one, and the calls that it names. */
  record Words(String text, List<FileCall> calls) {
    static final Words NONE = new Words("", List.of());

    static Words of(String text, FileCall call) {
      return new Words(text, List.of(call));
    }

    Words after(String beginning) {
      return new Words(beginning + text, calls);
    }
  }

  /** Describes a write or a truncation that was acknowledged without a sync of its file. */
  Words ofFile(Change change, Ack ack) {
    FileCall call = change.call();
    long end = change.is(Kind.WRITE) ? change.end() : change.offset();
    Optional<FileCall> next = model.syncs().ofData(call.file(), change.offset(), end, call.endNs());
    Optional<Words> late = unfinished(next, ack);
    if (late.isPresent()) {
      return late.get();
    }
    String after = change.is(Kind.TRUNCATE) ? " after its truncation" : "";
    Optional<FileCall> early = early(call, ack.beganNs());
    if (early.isPresent() && after.isEmpty()) {
      return Words.of(
          "%s came before the last %s of %s was synced: the %s came before that write"
              .formatted(
                  Sentences.ack(ack),
                  quoted(call.name()),
                  quoted(call.path()),
                  quoted(early.get().name())),
          early.get());
    }
    Words instead = instead(call, call.endNs(), ack.ackedNs());
    return (instead.equals(Words.NONE) ? afterwards(next, ack) : instead)
        .after(
            "%s came before any sync of %s%s"
                .formatted(Sentences.ack(ack), quoted(call.path()), after));
  }

  /** Returns the last sync of a file between a time and one of its writes. */
  Optional<FileCall> early(FileCall write, long sinceNs) {
    return model.syncs().of(write.file(), sinceNs, write.endNs()).reduce((_, last) -> last);
  }

  /** Describes a change of a name that was acknowledged without a sync of its directory. */
  Words ofFolder(Change change, Ack ack) {
    FileCall call = change.call();
    String folder =
        Syncs.folders(call).stream()
            .filter(each -> Syncs.durableNs(model.syncs().ofFolder(each, call.endNs())) > cutNs)
            .findFirst()
            .orElseThrow();
    Optional<FileCall> next = model.syncs().ofFolder(folder, call.endNs());
    Optional<Words> late = unfinished(next, ack);
    if (late.isPresent()) {
      return new Words(
          "%s, so %s was not durable".formatted(late.get().text(), Sentences.change(change)),
          late.get().calls());
    }
    String sentence =
        "%s was not synced after %s".formatted(Sentences.folder(folder), Sentences.change(change));
    return model
        .calls(ack.beganNs(), ack.ackedNs())
        .filter(sync -> sync.kind() == Kind.SYNC && Names.isFolder(sync))
        .filter(sync -> sync.path().equals(folder) || sync.startNs() > call.startNs())
        .reduce((_, last) -> last)
        .map(sync ->
            Words.of(
                sync.path().equals(folder)
                    ? ", only before it"
                    : "; only %s was synced".formatted(Sentences.folder(sync.path())),
                sync))
        .orElseGet(() -> afterwards(next, ack))
        .after(sentence);
  }

  /** Describes a sync that began before an acknowledgement, and failed or was not awaited. */
  Optional<Words> unfinished(Optional<FileCall> sync, Ack ack) {
    return sync.filter(call -> call.startNs() < ack.ackedNs())
        .map(call ->
            Words.of(
                call.failed() && call.endNs() < ack.ackedNs()
                    ? "%s came although %s had failed"
                        .formatted(Sentences.ack(ack), Sentences.call(call))
                    : "%s came before %s had finished"
                        .formatted(Sentences.ack(ack), Sentences.call(call)),
                call));
  }

  /** Names a sync that began between an acknowledgement and the cut. */
  private Words afterwards(Optional<FileCall> sync, Ack ack) {
    return sync.filter(call -> call.startNs() < cutNs)
        .map(call ->
            Words.of(
                "; its %s began only after %s".formatted(quoted(call.name()), Sentences.ack(ack)),
                call))
        .orElse(Words.NONE);
  }

  /** Names the last call between two times that the program may have taken for a sync of a file. */
  Words instead(FileCall write, long fromNs, long toNs) {
    List<FileCall> calls = model.calls(fromNs, toNs).toList().reversed();
    for (FileCall call : calls) {
      if (call.file() == write.file() && call.kind() == Kind.WRITE_BACK) {
        String name = quoted(call.name()) + (call.name().equals("msync") ? " with `MS_ASYNC`" : "");
        return Words.of("; %s does not make data durable".formatted(name), call);
      }
    }
    for (FileCall call : calls) {
      if (call.file() == write.file() && call.kind() == Kind.SYNC && call.length() > 0) {
        return Words.of(
            "; %s covered only %s at offset %s"
                .formatted(quoted(call.name()), Sentences.bytes(call.length()), call.offset()),
            call);
      }
    }
    if (write.has(FileCall.Flag.DIRECT)) {
      return new Words("; `O_DIRECT` does not flush the device's write cache", List.of());
    }
    return calls.stream()
        .filter(call -> call.kind() == Kind.SYNC && call.file() != write.file())
        .filter(call ->
            write.kind() == Kind.MAP
                || call.thread() == write.thread()
                || model.patternOf(call.file()).equals(model.patternOf(write.file())))
        .findFirst()
        .map(sync ->
            Words.of(
                "; the %s was called on %s"
                    .formatted(
                        quoted(sync.name()),
                        Names.isFolder(sync)
                            ? Sentences.folder(sync.path())
                            : sync.path().equals(write.path())
                                ? "an earlier file of that name"
                                : quoted(sync.path())),
                sync))
        .orElse(Words.NONE);
  }
}
