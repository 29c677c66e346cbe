package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.quorum.log.LogReply.Wants;

/**
 * Sends the newest snapshot to a follower, one part at a time. The file stays open meanwhile, so a
 * newer snapshot that replaces it does not end the transfer. All state is guarded by the {@link
 * FollowerLink}'s monitor; the file is read and closed on the background thread, without that lock.
 */
final class SnapshotSender {
  /** The pause after a failed transfer doubles up to so many retry intervals: 26 s by default. */
  private static final int MAX_PAUSE_TICKS = 128;

  private final Leadership lead;
  private final FollowerLink link;
  private final FollowerFeed feed;
  private final Portion portion;

  private Installer.Source source; // null when no transfer is in progress, or it is being opened
  private long transfer; // counts the transfers that have ended
  private long offset;
  private boolean reading;
  private boolean inFlight;
  private String trouble = ""; // of the last transfer
  private int pauseTicks; // of the last pause
  private int ticksLeft;

  SnapshotSender(Leadership lead, FollowerLink link, FollowerFeed feed) {
    this.lead = lead;
    this.link = link;
    this.feed = feed;
    this.portion = new Portion(lead.cluster);
  }

  /** The snapshot that is being sent; empty for none. */
  Optional<Installer.Source> source() {
    return Optional.ofNullable(source);
  }

  void ship() {
    if (!reading && !inFlight && !isPaused()) {
      reading = true;
      Installer.Source open = source;
      long present = transfer;
      long partOffset = offset;
      int maxBytes = portion.bytes();
      lead.background(() -> readAndSend(open, present, partOffset, maxBytes));
    }
  }

  private void readAndSend(Installer.Source open, long present, long partOffset, int maxBytes) {
    try {
      Installer.Source from = open != null ? open : opened(present);
      LogRequest.Part part = from == null ? null : lead.snapshotPart(from, partOffset, maxBytes);
      synchronized (link) {
        reading = false;
        if (present == transfer && partOffset == offset) {
          inFlight = true;
          feed.send(
              new LogRequest.Install(lead.term, lead.history, part), 0, part.bytes().remaining());
        }
      }
    } catch (IOException e) {
      synchronized (link) {
        reading = false;
        if (present == transfer) {
          pause("the leader can't read its snapshot: " + e.getMessage());
        }
      }
    }
  }

  /** Returns null if the transfer has ended meanwhile. */
  private Installer.Source opened(long present) throws IOException {
    Installer.Source opened = lead.own.openSnapshot();
    synchronized (link) {
      if (present == transfer) {
        source = opened;
        return opened;
      }
    }
    opened.close();
    return null;
  }

  /**
   * Ignores the reply to a part that was sent twice, which would otherwise double all later ones.
   */
  void wanted(LogRequest.Part after, Wants wants, long elapsedNs) {
    if (source != null && after.lsn() == source.lsn() && after.offset() == offset) {
      portion.answeredAfter(elapsedNs);
      inFlight = false;
      offset = Math.min(wants.offset(), source.sizeBytes());
    }
  }

  /** The follower needs no more of the snapshot to which this part belongs. */
  void installed(LogRequest.Part part) {
    if (source != null && part.lsn() == source.lsn()) {
      end();
      trouble = "";
      pauseTicks = 0;
    }
  }

  /** The follower needs no snapshot, so a transfer that has failed no longer matters. */
  void forgetTrouble() {
    trouble = "";
  }

  /** The follower could not store the snapshot to which this part belongs. */
  void refused(LogRequest.Part part, String reason) {
    if (source != null && part.lsn() == source.lsn()) {
      pause(reason);
    }
  }

  /** Records go on meanwhile. Each attempt costs the link and both disks up to a whole snapshot. */
  private void pause(String reason) {
    lead.own.snapshot().ifPresent(StoredSnapshot::suspect); // only the receiver checks the bytes
    end();
    trouble = reason;
    pauseTicks = Math.clamp(2L * pauseTicks, 1, MAX_PAUSE_TICKS);
    ticksLeft = pauseTicks;
  }

  boolean isPaused() {
    return ticksLeft > 0;
  }

  /** Called once in each retry interval. */
  void tick() {
    ticksLeft = Math.max(0, ticksLeft - 1);
  }

  String trouble() {
    return trouble;
  }

  /** Sends the part without a reply once more. */
  void again() {
    inFlight = false;
  }

  /** Releases the file; the next transfer begins with the newest snapshot. */
  void end() {
    Installer.Source open = source;
    source = null;
    transfer++;
    offset = 0;
    inFlight = false;
    if (open != null) {
      lead.background(open::close);
    }
  }
}
