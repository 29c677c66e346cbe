package org.ackmark.bench.crash.lab;

import java.io.IOException;
import org.ackmark.results.judge.verdict.Gap;

/** Thrown if an empty file system can't be made or mounted. Others can still be tested. */
public final class NoFileSystemException extends IOException {
  private static final long serialVersionUID = 1L;

  public NoFileSystemException(String type, String error, IOException cause) {
    super("no %s file system could be made (%s)".formatted(type, error), cause);
  }

  public Gap gap() {
    return new Gap(getMessage(), "check its mkfs and the kernel's log, or choose others with --fs");
  }
}
