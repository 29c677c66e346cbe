package org.ackmark.wal.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Tracks the successive values of one item on the simulated disk, either a sector's contents or a
 * file's size. It holds the durable value, the unsynced versions (oldest first), and the value
 * visible to readers. Guarded by the {@link Volume} lock.
 */
final class History<T> {
  private T durable;

  /** What readers see without the versions; differs only if a failed sync lost something. */
  private T clean;

  private final List<Version<T>> versions = new ArrayList<>(1);

  History(T durable) {
    this.durable = durable;
    this.clean = durable;
  }

  T durable() {
    return durable;
  }

  T visible() {
    return versions.isEmpty() ? clean : versions.getLast().value();
  }

  /** Whether there is nothing but the durable value. */
  boolean settled() {
    return versions.isEmpty() && Objects.equals(clean, durable);
  }

  LongStream issues() {
    return versions.stream().mapToLong(Version::issue);
  }

  void add(Version<T> version) {
    versions.add(version);
  }

  /** Versions that were lost before stay lost. */
  void sync(long issue) {
    List<Version<T>> synced = upTo(issue);
    if (!synced.isEmpty()) {
      durable = synced.getLast().value();
      clean = durable;
      synced.clear();
    }
  }

  /**
   * Syncs up to the last version that a truncation up to {@code issue} has made, if there is one.
   */
  void syncCuts(long issue) {
    upTo(issue).stream().filter(Version::cut).mapToLong(Version::issue).max().ifPresent(this::sync);
  }

  /** Moves the versions up to {@code issue} to the device's cache, as a sync that lies does. */
  void stage(long issue) {
    upTo(issue).replaceAll(v -> v.in(Layer.DEVICE));
  }

  /** Drops the versions up to {@code issue}, as a failed sync does; readers still see them. */
  void lose(long issue) {
    List<Version<T>> lost = upTo(issue);
    if (!lost.isEmpty()) {
      clean = lost.getLast().value();
      lost.clear();
    }
  }

  private List<Version<T>> upTo(long issue) {
    return versions.subList(0, (int) issues().takeWhile(i -> i <= issue).count());
  }

  /** Replaces an {@code outdated} durable value with {@code base}, and drops such versions. */
  void raise(T base, long issue, Predicate<T> outdated) {
    if (outdated.test(durable)) {
      durable = base;
    }
    upTo(issue).removeIf(v -> outdated.test(v.value()));
  }

  /** Changes every value, past and present, for damage and for the end of the file. */
  void edit(UnaryOperator<T> change) {
    boolean same = Objects.equals(clean, durable);
    durable = change.apply(durable);
    clean = same ? durable : change.apply(clean);
    versions.replaceAll(v -> v.withValue(change.apply(v.value())));
  }

  History<T> copy() {
    History<T> copy = new History<>(durable);
    copy.clean = clean;
    copy.versions.addAll(versions);
    return copy;
  }

  /**
   * Draws how many versions survive; the newest of them is the value after the crash. A version
   * from a truncation is certain to survive if its issue is at most {@code cutsUpTo}, and is lost
   * otherwise.
   */
  int survivors(CrashSampler draw, long cutsUpTo) {
    int certain = 0;
    for (int i = 0; i < versions.size(); i++) {
      Version<T> version = versions.get(i);
      if (draw.certain(version) || (version.cut() && version.issue() <= cutsUpTo)) {
        certain = i + 1;
      }
    }
    int survivors = draw.survivors(certain, versions);
    while (survivors > certain && isCutAfter(cutsUpTo, versions.get(survivors - 1))) {
      survivors--;
    }
    return survivors;
  }

  private static boolean isCutAfter(long issue, Version<?> version) {
    return version.cut() && version.issue() > issue;
  }

  /** The issue of the newest survivor; the lowest possible value when there is none. */
  long issueOf(int survivors) {
    return survivors == 0 ? Long.MIN_VALUE : versions.get(survivors - 1).issue();
  }

  History<T> after(CrashClass crashClass, int survivors) {
    if (crashClass == CrashClass.POWER) {
      return new History<>(survivors == 0 ? durable : versions.get(survivors - 1).value());
    }
    History<T> found = new History<>(durable);
    versions.subList(0, survivors).forEach(v -> found.add(v.in(Layer.DEVICE)));
    return found;
  }

  /**
   * A value of a sector or a file size that is not durable yet.
   *
   * @param value the value; null for a sector of zeros
   * @param cut whether the value results from shrinking the file; it then survives only together
   *     with the new size
   */
  record Version<T>(T value, long issue, Layer layer, boolean cut) implements Pending {

    Version<T> in(Layer other) {
      return new Version<>(value, issue, other, cut);
    }

    Version<T> withValue(T other) {
      return new Version<>(other, issue, layer, cut);
    }
  }
}
