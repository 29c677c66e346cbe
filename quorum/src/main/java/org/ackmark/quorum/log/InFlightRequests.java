package org.ackmark.quorum.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.ackmark.wal.Level;

/**
 * Flow control for replication to one follower. Tracks the requests in flight, oldest first, and
 * decides when another request may be sent.
 *
 * <p>While only a few requests are in flight, a new request is sent immediately. Further requests
 * are sent at intervals. Each interval is a small fraction of the oldest unanswered request's age.
 * A record therefore waits for only a small fraction of a round trip. A fixed limit on requests
 * would instead delay records by up to a whole round trip on a high-latency link. If the follower
 * stops answering, the intervals lengthen, so the number of requests in flight grows only
 * logarithmically with time.
 *
 * <p>Not thread-safe.
 */
final class InFlightRequests {
  /** Keeps a short link and the device busy at once; further records are sent together. */
  private static final int UNSPACED = 8;

  private static final int PER_ROUND_TRIP = 64;

  /** Messages that follow each other more closely cost more CPU time than they save. */
  private static final long MIN_GAP_NS = 100_000;

  /** One request. Two with the same content are still two flights. */
  static final class Flight {
    final LogRequest request;
    final long lastLsn; // if the replying follower lacks this record, a message was lost
    private final long bytes;
    final long sentNs;

    private Flight(LogRequest request, long lastLsn, long bytes, long sentNs) {
      this.request = request;
      this.lastLsn = lastLsn;
      this.bytes = bytes;
      this.sentNs = sentNs;
    }

    private boolean settledBy(ReplicaStatus reported) {
      return request instanceof LogRequest.Append append
          && reported.lsnAt(append.level()) >= lastLsn;
    }

    private boolean awaitsSync() {
      return request instanceof LogRequest.Append append && append.level() == Level.SYNCED;
    }
  }

  private final Deque<Flight> flights = new ArrayDeque<>();
  private final long windowBytes;
  private long bytes;

  InFlightRequests(long windowBytes) {
    this.windowBytes = windowBytes;
  }

  boolean isEmpty() {
    return flights.isEmpty();
  }

  /** When the oldest request was sent; there must be one. */
  long oldestSentNs() {
    return flights.getFirst().sentNs;
  }

  boolean hasRoom(long nowNs) {
    return !isFull() && gapLeftNs(nowNs) <= 0;
  }

  /** Whether only a reply makes room. */
  boolean isFull() {
    return bytes >= windowBytes;
  }

  /** The time until pacing allows the next request; 0 or less if it is allowed now. */
  long gapLeftNs(long nowNs) {
    if (flights.size() < UNSPACED) {
      return 0;
    }
    long gapNs = Math.max(MIN_GAP_NS, (nowNs - oldestSentNs()) / PER_ROUND_TRIP);
    return flights.getLast().sentNs + gapNs - nowNs;
  }

  Flight add(LogRequest request, long lastLsn, long requestBytes, long nowNs) {
    Flight flight = new Flight(request, lastLsn, requestBytes, nowNs);
    flights.add(flight);
    bytes += requestBytes;
    return flight;
  }

  /** Returns whether a reply to the flight was still awaited. */
  boolean remove(Flight flight) {
    boolean awaited = flights.remove(flight);
    bytes -= awaited ? flight.bytes : 0;
    return awaited;
  }

  /** Removes the requests that the reported state acknowledges, since their replies may be lost. */
  void settle(ReplicaStatus reported) {
    for (Iterator<Flight> each = flights.iterator(); each.hasNext(); ) {
      Flight flight = each.next();
      if (flight.settledBy(reported)) {
        each.remove();
        bytes -= flight.bytes;
      }
    }
  }

  /**
   * Keeps only the last of the requests for a sync whose records the follower is known to have. A
   * group commit delay holds their replies back, which says nothing about the link. The last one
   * covers the others, and stays so that its loss is noticed.
   */
  void mergeSyncsOvertakenBy(Flight answered) {
    boolean covered = false;
    for (Iterator<Flight> each = flights.descendingIterator(); each.hasNext(); ) {
      Flight flight = each.next();
      if (flight.awaitsSync() && flight.lastLsn <= answered.lastLsn) {
        if (covered) {
          each.remove();
          bytes -= flight.bytes;
        }
        covered = true;
      }
    }
  }

  /** Removes and returns the requests that a later one has overtaken. */
  List<Flight> removeSentBefore(long nowNs) {
    List<Flight> overtaken = new ArrayList<>();
    while (!flights.isEmpty() && flights.getFirst().sentNs - nowNs < 0) {
      overtaken.add(flights.removeFirst());
      bytes -= overtaken.getLast().bytes;
    }
    return overtaken;
  }

  void clear() {
    flights.clear();
    bytes = 0;
  }
}
