package org.ackmark.bench.machine.trace;

import java.io.IOException;

/** Says why calls can't be traced here, in one sentence for the user. */
public final class NoTraceException extends IOException {
  private static final long serialVersionUID = 1;

  NoTraceException(String why) {
    super(why);
  }
}
