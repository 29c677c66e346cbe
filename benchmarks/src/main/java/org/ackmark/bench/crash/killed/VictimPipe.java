package org.ackmark.bench.crash.killed;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.apache.commons.io.function.IOConsumer;

/**
 * Sends messages from a crash test's child JVM to its parent through a pipe, with one write per
 * message. Pipe writes of up to 4 KiB are atomic even with concurrent threads (pipe(7)), and remain
 * readable after the writer is killed. Only a finding can be longer, and no log writes until that
 * is sent.
 *
 * @param pipe must not buffer
 */
record VictimPipe(OutputStream pipe) {
  private static final int MAX_CHARACTERS = 1000; // of at most 3 bytes each

  /** Precedes the first message. The JVM and its agents may print text, which has no such byte. */
  private static final int START = 0;

  private enum Kind {
    ACKNOWLEDGED,
    FOUND,
    TRAPPED,
    FAILED
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  static VictimPipe open(OutputStream pipe) throws IOException {
    pipe.write(START);
    return new VictimPipe(pipe);
  }

  void acknowledged(int log, Commit commit) {
    send(
        Kind.ACKNOWLEDGED,
        log,
        out -> {
          out.writeLong(commit.lsn());
          out.writeLong(commit.begunNs());
          out.writeLong(commit.ackedNs());
          out.writeBoolean(commit.callback());
          out.writeInt(commit.inFlight());
        });
  }

  void found(int log, RecoveryFinding found) {
    RecoveryFinding sent = found.withDetail(cut(found.detail()));
    send(Kind.FOUND, log, out -> RecordCodec.write(sent, out));
  }

  void trapped(int log) {
    send(Kind.TRAPPED, log, out -> {});
  }

  void failed(int log, String why) {
    send(Kind.FAILED, log, out -> out.writeUTF(cut(why)));
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), MAX_CHARACTERS));
  }

  private void send(Kind kind, int log, IOConsumer<DataOutputStream> content) {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(message)) {
      out.writeByte(KINDS.indexOf(kind));
      out.writeInt(log);
      content.accept(out);
      pipe.write(message.toByteArray());
    } catch (IOException e) {
      Runtime.getRuntime().halt(1); // the parent has closed the pipe
    }
  }

  /**
   * Passes a victim's messages to the listeners until it has ended; {@code logs} may grow
   * meanwhile.
   */
  static void listen(DataInputStream pipe, List<VictimListener> logs) throws IOException {
    for (int octet = pipe.read(); octet > START; ) {
      octet = pipe.read();
    }
    while (true) {
      int kind = pipe.read();
      if (kind < 0) {
        return;
      }
      if (kind >= KINDS.size()) {
        throw new IOException("unexpected output from the crash test's child JVM: " + (char) kind);
      }
      try {
        dispatch(KINDS.get(kind), logs.get(pipe.readInt()), pipe);
      } catch (EOFException e) {
        throw new IOException("truncated message from the crash test's child JVM", e);
      }
    }
  }

  private static void dispatch(Kind kind, VictimListener log, DataInputStream pipe)
      throws IOException {
    switch (kind) {
      case ACKNOWLEDGED ->
          log.acknowledged(
              new Commit(
                  pipe.readLong(),
                  pipe.readLong(),
                  pipe.readLong(),
                  pipe.readBoolean(),
                  pipe.readInt()));
      case FOUND -> log.found(RecordCodec.read(RecoveryFinding.class, pipe));
      case TRAPPED -> log.trapped();
      case FAILED -> log.failed(pipe.readUTF());
    }
  }
}
