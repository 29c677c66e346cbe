package org.ackmark.wal;

/**
 * Marks a {@link Wal} whose records are acknowledged as soon as {@link Wal#durableLsn} covers them.
 * A store then makes a whole group visible at its first acknowledgement. A wrapper lacks the mark
 * unless it adds it, because it may acknowledge later than the log that it wraps.
 */
public interface AcknowledgesByWatermark {}
