package org.ackmark.quorum.log;

import java.io.IOException;
import org.ackmark.quorum.log.LogReply.Wants;

/**
 * Sends the newest snapshot to a follower in chunks. All state is guarded by the {@link
 * FollowerLink}'s monitor; the snapshot file is read without that lock.
 */
final class SnapshotSender {
  private final Leadership lead;
  private final FollowerLink link;
  private boolean inFlight; // a part is being read, or has no reply yet
  private long lsn;
  private long offset;

  SnapshotSender(Leadership lead, FollowerLink link) {
    this.lead = lead;
    this.link = link;
  }

  void ship() {
    if (!inFlight) {
      inFlight = true;
      long partLsn = lsn;
      long partOffset = offset;
      lead.background(() -> readAndSend(partLsn, partOffset));
    }
  }

  private void readAndSend(long partLsn, long partOffset) {
    try {
      LogRequest.Part part = lead.snapshotPart(partLsn, partOffset);
      synchronized (link) {
        link.send(
            new LogRequest.Install(lead.term, lead.history, part), 0, part.bytes().remaining());
      }
    } catch (IOException e) {
      synchronized (link) {
        startOver(); // the snapshot was replaced or is missing; the link calls ship again
      }
    }
  }

  void wanted(Wants wants) {
    inFlight = false;
    lsn = wants.lsn();
    offset = wants.offset();
  }

  /** After an installation, the follower has the whole snapshot. */
  void heard(LogRequest request) {
    if (request instanceof LogRequest.Install) {
      startOver();
    }
  }

  /** Sends the part without a reply once more. */
  void again() {
    inFlight = false;
  }

  /** Begins with the newest snapshot the next time. */
  void startOver() {
    inFlight = false;
    lsn = 0;
    offset = 0;
  }
}
