package org.ackmark.quorum.log;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * Persists a replica's {@link TermState} and {@link Membership} in its log directory. The file is
 * always synced, regardless of the log variant. Otherwise a crash could erase the replica's highest
 * term, and the replica could accept an older leader again. Each change replaces the file
 * atomically, using {@link WholeFile}. Not thread-safe; the caller holds the log's lock.
 *
 * <pre>
 *   0        8         12      16             28            40
 *   +--------+---------+-------+--------------+-------------+
 *   | magic  | version | runs  | promised     | adopted     |
 *   +--------+---------+-------+--------------+-------------+
 *   | openings | installing LSN | per run: term, first LSN  | membership | CRC32C
 *   +----------+----------------+---------------------------+------------+-------+
 *   40         48               56                          56 + 20 * runs
 * </pre>
 *
 * The membership is encoded by {@link MembershipCodec}; version 1 of the file has none. All other
 * fields are little-endian. A run is the range of LSNs written in one term. A term is stored as its
 * counter (8 bytes) followed by its leader's node number (4 bytes).
 */
record TermFile(Disk disk) {
  static final String NAME = ReplicaDirectory.TERMS;
  private static final String UNFINISHED = "terms.new";
  private static final long MAGIC = 0x314d_5245_544b_4341L; // ACKTERM1
  private static final int VERSION = 2;
  private static final int WITHOUT_MEMBERSHIP = 1;
  private static final int FIXED_BYTES = 56;
  private static final int RUN_BYTES = 20;
  private static final int CRC_BYTES = 4;

  /** Enough for one start of a leader in each second of a day, on a log that is never cleaned. */
  static final int MAX_RUNS = 100_000;

  /** What the file holds. A file of version 1 gives a membership whose directory has no ID. */
  record Content(TermState terms, Membership membership) {}

  /** Returns the stored state, if any; throws {@link CorruptLogException} when it is damaged. */
  Optional<Content> load() throws IOException {
    if (!disk.list().contains(NAME)) {
      return Optional.empty();
    }
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(NAME, FileMethod.FDATASYNC)) {
      long bytes = file.sizeBytes();
      long maxBytes =
          FIXED_BYTES + (long) RUN_BYTES * MAX_RUNS + MembershipCodec.MAX_BYTES + CRC_BYTES;
      check(bytes >= FIXED_BYTES + CRC_BYTES && bytes <= maxBytes, 0, "bytes=" + bytes);
      MemorySegment content = arena.allocate(bytes);
      check(file.read(content, 0, bytes, 0) == bytes, 0, "could not read the whole file");
      return Optional.of(decode(littleEndian(content)));
    }
  }

  private static Content decode(ByteBuffer content) throws CorruptLogException {
    int crcAt = content.limit() - CRC_BYTES;
    check(content.getInt(crcAt) == crc(content, crcAt), crcAt, "the checksum does not match");
    check(content.getLong() == MAGIC, 0, "the magic number is missing");
    int version = content.getInt();
    check(
        version == VERSION || version == WITHOUT_MEMBERSHIP,
        8,
        "unsupported format version=" + version + ", expected at most " + VERSION);
    int count = content.getInt();
    check(count >= 0 && crcAt >= FIXED_BYTES + RUN_BYTES * (long) count, 12, "runs=" + count);
    Term promised = term(content);
    Term adopted = term(content);
    long openings = content.getLong();
    long installingLsn = content.getLong();
    List<TermRun> runs = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      runs.add(new TermRun(term(content), content.getLong()));
    }
    TermState terms = new TermState(promised, adopted, openings, installingLsn, runs);
    return new Content(terms, membership(version, content.limit(crcAt)));
  }

  private static Membership membership(int version, ByteBuffer rest) throws CorruptLogException {
    try {
      WireIn in = new WireIn(rest.slice());
      Membership membership =
          version == WITHOUT_MEMBERSHIP
              ? Membership.unbound(0, LogIdentity.UPGRADED)
              : MembershipCodec.membership(in);
      in.end();
      return membership;
    } catch (BadMessageException | IllegalArgumentException e) {
      throw new CorruptLogException(
          NAME, rest.position(), 0, "invalid identity: " + e.getMessage());
    }
  }

  private static Term term(ByteBuffer content) {
    return new Term(content.getLong(), content.getInt());
  }

  /**
   * Makes both durable. Blocks on disk I/O.
   *
   * @throws IOException when that failed, and a crash may leave either state; or when the state has
   *     too many runs to be loaded again
   */
  void store(TermState state, Membership membership) throws IOException {
    if (state.runs().size() > MAX_RUNS) {
      throw new IOException(
          "runs="
              + state.runs().size()
              + " in "
              + NAME
              + ": the log spans too many leader terms; discard old records with truncateBefore");
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment content = encode(state, membership, arena);
      WholeFile.write(
          disk, UNFINISHED, NAME, file -> file.write(content, 0, content.byteSize(), 0));
    }
  }

  private static MemorySegment encode(TermState state, Membership membership, Arena arena) {
    WireOut counted = WireOut.counting();
    MembershipCodec.write(membership, counted);
    int count = state.runs().size();
    MemorySegment memory =
        arena.allocate(FIXED_BYTES + (long) RUN_BYTES * count + counted.bytes() + CRC_BYTES);
    ByteBuffer content = littleEndian(memory);
    content.putLong(MAGIC).putInt(VERSION).putInt(count);
    put(state.promised(), content);
    put(state.adopted(), content);
    content.putLong(state.openings()).putLong(state.installingLsn());
    for (TermRun run : state.runs()) {
      put(run.term(), content);
      content.putLong(run.firstLsn());
    }
    MembershipCodec.write(membership, WireOut.to(content.order(ByteOrder.BIG_ENDIAN)));
    content.order(ByteOrder.LITTLE_ENDIAN).putInt(crc(content, content.position()));
    return memory;
  }

  private static void put(Term term, ByteBuffer content) {
    content.putLong(term.count()).putInt(term.leader());
  }

  private static ByteBuffer littleEndian(MemorySegment memory) {
    return memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  }

  private static int crc(ByteBuffer content, int bytes) {
    CRC32C crc = new CRC32C();
    crc.update(content.duplicate().position(0).limit(bytes));
    return (int) crc.getValue();
  }

  private static void check(boolean holds, long offset, String reason) throws CorruptLogException {
    if (!holds) {
      throw new CorruptLogException(NAME, offset, 0, reason);
    }
  }
}
