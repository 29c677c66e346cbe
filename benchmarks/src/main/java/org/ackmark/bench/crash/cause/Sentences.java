package org.ackmark.bench.crash.cause;

import org.ackmark.bench.crash.cause.Operations.Ack;
import org.ackmark.bench.trace.FileCall;

/** Formats system calls and file names for the messages that explain a failed crash test. */
final class Sentences {
  private Sentences() {}

  static String quoted(String name) {
    return "`" + name + "`";
  }

  static String ack(Ack ack) {
    return ack.endsCommand() ? "the end of the command" : quoted(ack.label());
  }

  static String folder(String path) {
    return path.equals(Names.TOP) ? "the test directory" : "the directory " + quoted(path);
  }

  /** Returns a phrase such as "the `fsync` of `wal`". */
  static String call(FileCall call) {
    if (call.path().isEmpty()) {
      return quoted(call.name());
    }
    boolean folder = Names.isFolder(call);
    return "the %s of %s"
        .formatted(quoted(call.name()), folder ? folder(call.path()) : quoted(call.path()));
  }

  /** Returns a phrase such as "the rename of `a` to `b`". */
  static String change(Change change) {
    FileCall call = change.call();
    String path = quoted(call.path());
    return switch (call.kind()) {
      case WRITE ->
          "the %s of %s at offset %s of %s"
              .formatted(quoted(call.name()), bytes(call.length()), change.offset(), path);
      case TRUNCATE -> "the truncation of " + path;
      case RENAME -> "the rename of %s to %s".formatted(path, quoted(call.newPath()));
      case LINK -> "the link of %s as %s".formatted(path, quoted(call.newPath()));
      case UNLINK, RMDIR -> "the removal of " + path;
      case MKDIR -> "the creation of " + folder(call.path());
      default -> "the creation of " + path;
    };
  }

  /** Returns a phrase such as "`a` was renamed to `b` before it was synced". */
  static String publishedEarly(Change publication) {
    FileCall call = publication.call();
    return "%s was %s %s before it was synced"
        .formatted(
            quoted(call.path()),
            call.kind() == FileCall.Kind.LINK ? "linked as" : "renamed to",
            quoted(call.newPath()));
  }

  static String removedEarly(Change removal, Change lost) {
    String path = removal.call().path();
    String gone = removal.is(FileCall.Kind.RENAME) ? "moved away" : "removed";
    String file = (lost.name().equals(path) ? "the new " : "") + quoted(lost.name());
    String safe = lost.isOfName() ? change(lost) + " was durable" : file + " was synced";
    return "%s was %s before %s"
        .formatted(quoted(path), removal.shortens() ? "truncated" : gone, safe);
  }

  static String bytes(long count) {
    return count == 1 ? "1 byte" : count + " bytes";
  }
}
