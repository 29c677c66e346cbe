package org.ackmark.bench.crash.driver;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.ackmark.bench.crash.lab.Acknowledgement;

/**
 * An atomic operation, reported by a crash test driver, that writes or deletes one or more keys.
 * Not thread-safe.
 */
final class Operation {
  private final String id;
  private final int number;
  private final long beganLine;
  private final long beganNs;
  private final Map<String, String> changes;
  private long ackedLine; // 0 if it was not acknowledged
  private long ackedNs;

  /**
   * Creates an operation that has begun.
   *
   * @param number 1 for the first of a run; 0 for the initial content
   * @param beganLine number of the line in which it began
   * @param beganNs when this line was read
   * @param changes values by key; null for a deleted key
   */
  Operation(String id, int number, long beganLine, long beganNs, Map<String, String> changes) {
    this.id = id;
    this.number = number;
    this.beganLine = beganLine;
    this.beganNs = beganNs;
    this.changes = Collections.unmodifiableMap(new HashMap<>(changes)); // may hold null
  }

  void acknowledge(long line, long readNs) {
    ackedLine = line;
    ackedNs = readNs;
  }

  String id() {
    return id;
  }

  int number() {
    return number;
  }

  Set<String> keys() {
    return changes.keySet();
  }

  /** Returns the value that a key has afterwards; null if it is absent. */
  String value(String key) {
    return changes.get(key);
  }

  long sizeBytes() {
    return changes.entrySet().stream()
        .mapToLong(e -> e.getKey().length() + (e.getValue() == null ? 0 : e.getValue().length()))
        .sum();
  }

  /**
   * Returns whether its acknowledgement had been read at that time, or it is the initial content.
   */
  boolean acknowledgedBy(long atNs) {
    return number == 0 || ackedLine > 0 && ackedNs - atNs <= 0;
  }

  /** Returns when its acknowledgement was read; meaningless without one. */
  long ackedNs() {
    return ackedNs;
  }

  /** Returns its acknowledgement; meaningless without one. */
  Acknowledgement acknowledgement() {
    return new Acknowledgement(id, ackedNs);
  }

  /** Returns the time until its acknowledgement; meaningless without one. */
  long tookNs() {
    return ackedNs - beganNs;
  }

  boolean precedes(Operation later) {
    return ackedLine > 0 && ackedLine < later.beganLine;
  }
}
