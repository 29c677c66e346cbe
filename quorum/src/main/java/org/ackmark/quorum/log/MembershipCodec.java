package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.LogCodec.ordinal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.BadMessageException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireIn;
import org.ackmark.quorum.net.WireOut;

/** Encodes identities and rosters, in messages and in the {@link TermFile}. Big-endian. */
final class MembershipCodec {
  /** Longer names are shortened: they serve only in error messages. */
  private static final int MAX_NAME_CHARS = 64;

  /** More than any membership takes. */
  static final int MAX_BYTES = 4 << 10;

  private MembershipCodec() {}

  static void write(Membership membership, WireOut out) {
    out.i64(membership.directory());
    out.i64(membership.origin());
    write(membership.replacement(), out);
    write(membership.log(), out);
    out.i32(membership.node());
    out.i64(membership.generation());
    write(membership.roster(), out);
    write(membership.committed(), out);
  }

  static Membership membership(WireIn in) throws BadMessageException {
    return new Membership(
        in.i64(), in.i64(), flag(in), log(in), in.i32(), ordinal(in), roster(in), position(in));
  }

  static void write(LogIdentity log, WireOut out) {
    out.i64(log.id());
    out.i64(log.origin());
    out.u8(log.members().size());
    for (NodeId node : log.members()) {
      out.i32(node.number());
      out.text(shortened(node.name().strip()));
    }
    out.u8(log.w());
    write(log.snapshots(), out);
    write(log.established(), out);
  }

  private static String shortened(String name) {
    int chars = Math.min(MAX_NAME_CHARS, name.codePointCount(0, name.length()));
    return name.substring(0, name.offsetByCodePoints(0, chars));
  }

  static LogIdentity log(WireIn in) throws BadMessageException {
    long id = in.i64();
    long origin = in.i64();
    List<NodeId> members = new ArrayList<>();
    for (int left = memberCount(in); left > 0; left--) {
      members.add(new NodeId(in.i32(), in.text()));
    }
    return new LogIdentity(id, origin, members, in.u8(), flag(in), flag(in));
  }

  static void write(Roster roster, WireOut out) {
    out.u8(roster.members().size());
    new TreeMap<>(roster.members())
        .forEach((node, member) -> {
          out.i32(node);
          out.i64(member.directory());
          out.i64(member.generation());
          write(member.reached(), out);
        });
    write(roster.truncated(), out);
  }

  static Roster roster(WireIn in) throws BadMessageException {
    Map<Integer, Roster.Member> members = new HashMap<>();
    for (int left = memberCount(in); left > 0; left--) {
      members.put(in.i32(), new Roster.Member(in.i64(), ordinal(in), position(in)));
    }
    return new Roster(members, position(in));
  }

  private static int memberCount(WireIn in) throws BadMessageException {
    int count = in.u8();
    if (count > Quorum.MOST_REPLICAS) {
      throw new BadMessageException("members=" + count);
    }
    return count;
  }

  private static void write(Position position, WireOut out) {
    write(position.term(), out);
    out.i64(position.lsn());
  }

  private static Position position(WireIn in) throws BadMessageException {
    return new Position(term(in), ordinal(in));
  }

  static void write(Term term, WireOut out) {
    out.i64(term.count());
    out.i32(term.leader());
  }

  static Term term(WireIn in) throws BadMessageException {
    return new Term(in.i64(), in.i32());
  }

  static void write(boolean flag, WireOut out) {
    out.u8(flag ? 1 : 0);
  }

  static boolean flag(WireIn in) throws BadMessageException {
    int flag = in.u8();
    if (flag > 1) {
      throw new BadMessageException("flag=" + flag);
    }
    return flag == 1;
  }
}
