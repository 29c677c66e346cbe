package org.ackmark.bench.crash.power;

import java.io.IOException;
import org.ackmark.results.judge.verdict.Gap;

/** Thrown if a program's check depends on files that no crash or fault of the test disk touches. */
final class DataOutsideException extends IOException {
  private static final long serialVersionUID = 1L;

  DataOutsideException(String files) {
    super("the check reads %s, which the program changes outside the test disk".formatted(files));
  }

  Gap gap() {
    return new Gap(getMessage(), "let it keep its data in the test directory");
  }
}
