package org.ackmark.results.model;

/** The threading model that benchmark writers use to wait for acknowledgements. */
public enum ThreadKind implements Labelled {
  /** One platform thread per writer, which blocks. */
  PLATFORM,
  /** One virtual thread per writer, which blocks. */
  VIRTUAL,
  /** One thread; each writer is a write whose acknowledgement calls back. */
  CALLBACKS,
  /** One application thread, to which the log hands each acknowledgement through a queue. */
  EVENT_LOOP;

  /** Returns whether each writer is a thread that blocks. */
  public boolean blocks() {
    return this == PLATFORM || this == VIRTUAL;
  }
}
