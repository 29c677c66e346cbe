package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.MembershipCodec.flag;
import static org.ackmark.quorum.log.MembershipCodec.term;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.Codec;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.wal.Level;

/** Encodes the messages of the replicated log: a type byte, followed by the message's fields. */
public final class LogCodec implements Codec {
  private static final int PROTOCOL = 1;
  private static final int RUN_BYTES = Long.BYTES + Integer.BYTES + Long.BYTES;

  /** The highest LSN of a snapshot; adding to it can't overflow. */
  private static final long MAX_SNAPSHOT_LSN = 1L << 62;

  private static final long MAX_ORDINAL = 3L << 61;

  private static final int PREPARE = 1;
  private static final int FETCH = 2;
  private static final int FETCH_SNAPSHOT = 3;
  private static final int ADOPT = 4;
  private static final int APPEND = 5;
  private static final int INSTALL = 6;
  private static final int ADDRESSED = 7;
  private static final int ENROL = 8;
  private static final int REFUSED = 17;
  private static final int FAILED = 18;
  private static final int FETCHED = 20;
  private static final int FETCHED_SNAPSHOT = 21;
  private static final int STANDS = 22;
  private static final int WANTS = 23;
  private static final int DESCRIPTION = 24;
  private static final int PROMISE = 25; // 19 is not used

  /** Stands for {@link LogRequest.Describe}, which has no type of its own on the wire. */
  private static final LogRequest DESCRIBE = new LogRequest.Fetch(Term.NONE, 0, 0);

  /** Creates the codec; it has no settings. */
  public LogCodec() {}

  @Override
  public int protocol() {
    return PROTOCOL;
  }

  @Override
  public boolean covers(Message message) {
    return message instanceof LogRequest || message instanceof LogReply;
  }

  @Override
  public void write(Message message, WireOut out) {
    switch (message) {
      case LogRequest.Addressed addressed -> {
        out.u8(ADDRESSED);
        out.i64(addressed.session());
        out.i64(addressed.committedLsn());
        write(addressed.request(), out);
      }
      case LogRequest.Describe _ -> write(DESCRIBE, out);
      case LogRequest.Enrol enrol -> {
        begin(ENROL, enrol.term(), out);
        MembershipCodec.write(enrol.log(), out);
        out.i32(enrol.node());
        out.i64(enrol.generation());
        MembershipCodec.write(enrol.roster(), out);
        MembershipCodec.write(enrol.durably(), out);
      }
      case LogReply.Description description -> {
        out.u8(DESCRIPTION);
        writeFields(description, out);
      }
      case LogRequest.Append append -> {
        begin(APPEND, append.term(), out);
        out.u8(number(append.level()));
        out.i64(append.lowWaterLsn());
        write(append.records(), out);
      }
      case LogReply.Stands stands -> {
        out.u8(STANDS);
        write(stands.standing(), out);
      }
      case LogRequest.Prepare prepare -> begin(PREPARE, prepare.term(), out);
      case LogRequest.Fetch fetch -> {
        begin(FETCH, fetch.term(), out);
        out.i64(fetch.afterLsn());
        out.i32(fetch.maxBytes());
      }
      case LogRequest.FetchSnapshot fetch -> {
        begin(FETCH_SNAPSHOT, fetch.term(), out);
        out.i64(fetch.lsn());
        out.i64(fetch.offset());
        out.i32(fetch.maxBytes());
      }
      case LogRequest.Adopt adopt -> {
        begin(ADOPT, adopt.term(), out);
        write(adopt.history(), out);
      }
      case LogRequest.Install install -> {
        begin(INSTALL, install.term(), out);
        write(install.history(), out);
        write(install.part(), out);
      }
      case LogReply.Refused refused -> begin(REFUSED, refused.promised(), out);
      case LogReply.Failed failed -> {
        out.u8(FAILED);
        out.text(failed.reason());
      }
      case LogReply.Promise promise -> {
        begin(PROMISE, promise.term(), out);
        writeFields(promise.description(), out);
        write(promise.history(), out);
      }
      case LogReply.Fetched fetched -> {
        out.u8(FETCHED);
        write(fetched.records(), out);
      }
      case LogReply.FetchedSnapshot fetched -> {
        out.u8(FETCHED_SNAPSHOT);
        write(fetched.part(), out);
      }
      case LogReply.Wants wants -> {
        out.u8(WANTS);
        out.i64(wants.lsn());
        out.i64(wants.offset());
      }
      default -> throw new IllegalArgumentException("message=" + message);
    }
  }

  private static void begin(int type, Term term, WireOut out) {
    out.u8(type);
    MembershipCodec.write(term, out);
  }

  private static void writeFields(LogReply.Description description, WireOut out) {
    out.i64(description.session());
    MembershipCodec.write(description.snapshots(), out);
    MembershipCodec.write(description.membership(), out);
    write(description.standing(), out);
    out.text(description.failure());
  }

  private static void write(History history, WireOut out) {
    out.i64(history.lastLsn());
    out.i32(history.runs().size());
    for (TermRun run : history.runs()) {
      MembershipCodec.write(run.term(), out);
      out.i64(run.firstLsn());
    }
  }

  private static void write(ReplicaStatus standing, WireOut out) {
    MembershipCodec.write(standing.promised(), out);
    MembershipCodec.write(standing.adopted(), out);
    out.i64(standing.opening());
    out.i64(standing.firstLsn());
    out.i64(standing.receivedLsn());
    out.i64(standing.writtenLsn());
    out.i64(standing.durableLsn());
    out.i64(standing.snapshotLsn());
  }

  private static void write(Records records, WireOut out) {
    out.i64(records.firstLsn());
    out.i32(records.payloads().size());
    records.payloads().forEach(out::sized);
  }

  private static void write(LogRequest.Part part, WireOut out) {
    out.i64(part.lsn());
    out.i64(part.offset());
    MembershipCodec.write(part.last(), out);
    out.sized(part.bytes());
  }

  @Override
  public Message read(WireIn in) throws BadMessageException {
    try {
      return message(in.u8(), in);
    } catch (IllegalArgumentException e) {
      throw new BadMessageException(e);
    }
  }

  private static Message message(int type, WireIn in) throws BadMessageException {
    return switch (type) {
      case ADDRESSED -> new LogRequest.Addressed(in.i64(), ordinal(in), request(in.u8(), in));
      case REFUSED -> new LogReply.Refused(term(in));
      case FAILED -> new LogReply.Failed(in.text());
      case PROMISE -> new LogReply.Promise(term(in), description(in), history(in));
      case FETCHED -> new LogReply.Fetched(records(in));
      case FETCHED_SNAPSHOT -> new LogReply.FetchedSnapshot(part(in));
      case STANDS -> new LogReply.Stands(standing(in));
      case WANTS -> new LogReply.Wants(ordinal(in), ordinal(in));
      case DESCRIPTION -> description(in);
      default -> describe(request(type, in));
    };
  }

  /** Any other request would bypass the leader's check of the replica's identity. */
  private static LogRequest describe(LogRequest unaddressed) throws BadMessageException {
    if (!unaddressed.equals(DESCRIBE)) {
      throw new BadMessageException("the request names no session of the replica");
    }
    return new LogRequest.Describe();
  }

  private static LogReply.Description description(WireIn in) throws BadMessageException {
    return new LogReply.Description(
        in.i64(), flag(in), MembershipCodec.membership(in), standing(in), in.text());
  }

  private static LogRequest request(int type, WireIn in) throws BadMessageException {
    return switch (type) {
      case ENROL ->
          new LogRequest.Enrol(
              term(in),
              MembershipCodec.log(in),
              in.i32(),
              ordinal(in),
              MembershipCodec.roster(in),
              flag(in));
      case PREPARE -> new LogRequest.Prepare(term(in));
      case FETCH -> new LogRequest.Fetch(term(in), ordinal(in), in.i32());
      case FETCH_SNAPSHOT ->
          new LogRequest.FetchSnapshot(term(in), ordinal(in), ordinal(in), in.i32());
      case ADOPT -> new LogRequest.Adopt(term(in), history(in));
      case APPEND -> append(in);
      case INSTALL -> new LogRequest.Install(term(in), history(in), part(in));
      default -> throw new BadMessageException("type=" + type);
    };
  }

  private static LogRequest.Append append(WireIn in) throws BadMessageException {
    Term term = term(in);
    Level level = level(in.u8());
    long lowWaterLsn = ordinal(in);
    return new LogRequest.Append(term, records(in), level, lowWaterLsn);
  }

  private static int number(Level level) {
    return switch (level) {
      case RECEIVED -> 1;
      case WRITTEN -> 2;
      case SYNCED -> 3;
    };
  }

  private static Level level(int number) throws BadMessageException {
    return switch (number) {
      case 1 -> Level.RECEIVED;
      case 2 -> Level.WRITTEN;
      case 3 -> Level.SYNCED;
      default -> throw new BadMessageException("level=" + number);
    };
  }

  /** Reads an LSN, an offset or a count. Values are limited so that adding to them is safe. */
  static long ordinal(WireIn in) throws BadMessageException {
    long ordinal = in.i64();
    if (ordinal < 0 || ordinal > MAX_ORDINAL) {
      throw new BadMessageException("ordinal=" + ordinal);
    }
    return ordinal;
  }

  private static History history(WireIn in) throws BadMessageException {
    long lastLsn = ordinal(in);
    int count = in.count(RUN_BYTES);
    List<TermRun> runs = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      runs.add(new TermRun(term(in), ordinal(in)));
    }
    requireHistory(runs);
    return new History(runs, lastLsn);
  }

  /** Refuses a history that a replica can't store, since trying would make it fail permanently. */
  private static void requireHistory(List<TermRun> runs) throws BadMessageException {
    if (runs.size() > TermFile.MAX_RUNS) {
      throw new BadMessageException("runs=" + runs.size() + " exceed " + TermFile.MAX_RUNS);
    }
    for (int i = 1; i < runs.size(); i++) {
      TermRun before = runs.get(i - 1);
      TermRun run = runs.get(i);
      if (!run.term().isAbove(before.term()) || run.firstLsn() <= before.firstLsn()) {
        throw new BadMessageException(run + " after " + before);
      }
    }
  }

  private static ReplicaStatus standing(WireIn in) throws BadMessageException {
    return new ReplicaStatus(
        term(in),
        term(in),
        ordinal(in),
        ordinal(in),
        ordinal(in),
        ordinal(in),
        ordinal(in),
        ordinal(in));
  }

  private static Records records(WireIn in) throws BadMessageException {
    long firstLsn = ordinal(in);
    int count = in.count(Integer.BYTES);
    List<ByteBuffer> payloads = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      payloads.add(in.slice());
    }
    return new Records(firstLsn, payloads);
  }

  private static LogRequest.Part part(WireIn in) throws BadMessageException {
    long lsn = ordinal(in);
    if (lsn > MAX_SNAPSHOT_LSN) {
      throw new BadMessageException("lsn=" + lsn);
    }
    long offset = ordinal(in);
    boolean last = flag(in);
    return new LogRequest.Part(lsn, offset, in.slice(), last);
  }
}
