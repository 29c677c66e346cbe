package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.crash.Cause;
import org.ackmark.results.judge.crash.Diagnosis;

/**
 * Replays a saved state of the shape {@code TRUNCATED}, which release 63a94d8b wrote. Its image is
 * from just before a truncation, and the file must still be emptied.
 */
record StoredTruncation(FileCall call) {
  /** Returns the truncation of a state; empty if the state has none. */
  static Optional<StoredTruncation> of(CrashState state, BlockTrace trace, List<FileCall> calls) {
    return state.shape() != CrashState.Shape.TRUNCATED
        ? Optional.empty()
        : calls.stream()
            .filter(call -> call.kind() == FileCall.Kind.TRUNCATE && call.length() == 0)
            .filter(call -> !call.failed() && trace.firstAfter(call.startNs()) == state.cut())
            .findFirst()
            .map(StoredTruncation::new);
  }

  /** Empties the file in the mounted image, and returns the time of the crash. */
  long applyTo(Path directory) throws IOException {
    Path file = directory.resolve(call.path());
    // A symbolic link may lead to a file of this machine.
    if (Files.isRegularFile(file) && file.toRealPath().startsWith(directory.toRealPath())) {
      Files.write(file, new byte[0]);
    }
    return call.startNs();
  }

  Diagnosis diagnosis() {
    String sentence =
        "`%s` was truncated by `%s`, and the crash came before it was rewritten"
            .formatted(call.path(), call.name());
    return new Diagnosis(
        List.of(new Cause(call.path(), call.name(), sentence, true)), List.of(), null, null);
  }
}
