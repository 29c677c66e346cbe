package org.ackmark.wal;

import java.util.SplittableRandom;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * The seeds of random tests. Each build begins with the same one, so that it fails for what was
 * changed and for nothing else; {@code -Dseed=} tries another one.
 */
public final class Seeds {
  private static final long SEED = Long.getLong("seed", 20_261_123);
  private static final long GOLDEN = 0x9e37_79b9_7f4a_7c15L;

  private Seeds() {}

  /** Adds the seed to the failure of any test. JUnit finds it as a service. */
  public static final class OnFailure implements TestExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure)
        throws Throwable {
      if (!(failure instanceof TestAbortedException)) {
        String seed = System.getProperty("seed") == null ? "its default seed" : "-Dseed=" + SEED;
        System.out.println(context.getDisplayName() + " failed with " + seed);
      }
      throw failure;
    }
  }

  /** The seed of a test's random choices. */
  public static long of(Class<?> test) {
    return mix(SEED, test.getSimpleName().hashCode());
  }

  /** The {@code nth} of the seeds that {@code seed} stands for. */
  public static long nth(long seed, long nth) {
    return new SplittableRandom(seed ^ nth * GOLDEN).nextLong();
  }

  /** A seed that depends on all of {@code parts}. */
  public static long mix(long... parts) {
    long mixed = 0;
    for (long part : parts) {
      mixed = new SplittableRandom(mixed ^ part).nextLong();
    }
    return mixed;
  }
}
