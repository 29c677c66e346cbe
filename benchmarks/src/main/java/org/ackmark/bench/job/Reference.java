package org.ackmark.bench.job;

import java.io.IOException;
import java.util.Optional;

/**
 * What a nightly run is compared with. The methods block, and throw a {@link UsageException} or a
 * {@link JobFailure} that says what to do.
 */
interface Reference {
  /** Starts it, unless it exists. Without this step a lost one would begin again, and pass. */
  void init() throws IOException, InterruptedException;

  /** Measures and judges the checkout. On the main branch, it stores the result too. */
  void nightly(Subject subject, JobReport report) throws IOException, InterruptedException;

  /** Makes the speed of a commit the new reference. */
  void accept(Optional<String> commit) throws IOException, InterruptedException;
}
