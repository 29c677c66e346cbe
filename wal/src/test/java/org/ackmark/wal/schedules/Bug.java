package org.ackmark.wal.schedules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.ackmark.wal.Wal;

/** Bugs that only some orders of threads show; the search must find each. */
enum Bug {
  /** Closing does not wait for a write of a caller. */
  CLOSED_DURING_WRITE("StagedGroup", "synchronized void write()", "void write()"),
  /** A record is written a moment before it is durable, though its write has synced. */
  DURABLE_BEHIND(
      "Progress",
      "publishDurable(lsn);\n    writtenLsn = lsn;",
      "writtenLsn = lsn;\n    publishDurable(lsn);"),
  /** While one thread wakes others, nobody seems to wait. */
  WAITERS_HIDDEN(
      "Waiters",
      "int woken = release(condition);",
      """
      Waiter all = newest.getAndSet(null);
      for (Waiter next = all, below; next != null; next = below) {
        below = next.below;
        do {
          next.below = newest.get();
        } while (!newest.compareAndSet(next.below, next));
      }
      int woken = release(condition);
      """),
  /** A record that another caller is writing is neither in the buffer nor written. */
  LISTENER_FORGOTTEN(
      "GroupCommit",
      "progress.appendedLsn() > progress.durableLsn()",
      "(core.ring().hasClaimed() || progress.writtenLsn() > progress.durableLsn())");

  private static final Path SOURCES = Path.of("src/main/java/org/ackmark/wal/commit");

  private final String className;
  private final String correct;
  private final String faulty;

  Bug(String className, String correct, String faulty) {
    this.className = className;
    this.correct = correct;
    this.faulty = faulty;
  }

  /** The source of the class with the bug; throws if the code is not what it was written for. */
  String source() throws IOException {
    String source = Files.readString(SOURCES.resolve(className + ".java"));
    if (!source.contains(correct) || source.indexOf(correct) != source.lastIndexOf(correct)) {
      throw new IllegalStateException(this + ": not once in " + className + ": " + correct);
    }
    return source.replace(correct, faulty);
  }

  /** Compiles the class with the bug into an empty folder. */
  void compile(Path folder) throws IOException {
    String file = Files.writeString(folder.resolve(className + ".java"), source()).toString();
    String log = FrayRuntime.home(Wal.class).toString();
    String[] words = {"-proc:none", "-cp", log, "-d", folder.toString(), file};
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, words) != 0) {
      throw new IllegalStateException(this + " can't be compiled");
    }
  }
}
