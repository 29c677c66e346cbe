package org.ackmark.results.stats;

/** Binary search for the place at which a condition begins to hold. */
public final class Bisection {
  private Bisection() {}

  /** A condition that, if it holds for a number, also holds for all higher ones. */
  public interface Condition<E extends Exception> {
    boolean holdsAt(int number) throws E;
  }

  /**
   * Returns the first number from {@code from} on for which it holds; {@code end} if none below it.
   */
  public static <E extends Exception> int first(int from, int end, Condition<E> condition)
      throws E {
    int low = from;
    int high = end;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (condition.holdsAt(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
