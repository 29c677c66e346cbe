package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * Offers the sound and the wrong logs with which the crash test is itself tested. A plugin names
 * only this class, which is {@code sound-leader}; all others are its other settings.
 *
 * <p>Each log has two names. NAME keeps its segments of 64 MiB, like an adapter that knows nothing
 * of crash tests. NAME-small takes the size that it is asked for.
 */
public class CatalogueProvider implements LogProvider {
  private static final long SEGMENT_BYTES = 64 << 20;

  private final Design design;
  private final Flaw flaw;
  private final boolean small;
  private final Flaw second;

  public CatalogueProvider() {
    this(Design.LEADER, Flaw.NONE, false);
  }

  private CatalogueProvider(Design design, Flaw flaw, boolean small) {
    this(design, flaw, small, Flaw.NONE);
  }

  private CatalogueProvider(Design design, Flaw flaw, boolean small, Flaw second) {
    this.second = second;
    this.design = design;
    this.flaw = flaw;
    this.small = small;
  }

  /** Prints all names, for {@code benchmarks/rigs/catalogue}. */
  public static void main(String[] args) {
    all().forEach(log -> System.out.println(log.name()));
  }

  static Stream<CatalogueProvider> all() {
    return Stream.concat(all(false), all(true));
  }

  private static Stream<CatalogueProvider> all(boolean small) {
    return Stream.concat(
        Arrays.stream(Design.values())
            .map(design -> new CatalogueProvider(design, Flaw.NONE, small)),
        Arrays.stream(Flaw.values())
            .filter(flaw -> flaw != Flaw.NONE)
            .map(flaw -> new CatalogueProvider(flaw.design(), flaw, small)));
  }

  /** Returns wrong logs with a second flaw, which must show although the first is accepted. */
  private static Stream<CatalogueProvider> withTwoFlaws() {
    return Map.of(
            Flaw.EARLY_CALLBACK,
            Flaw.SHORT_BATCH,
            Flaw.REFUSED_TEAR,
            Flaw.EARLY_CALLBACK,
            Flaw.KEPT_TEAR,
            Flaw.UNSYNCED_ROLL,
            Flaw.LARGE_UNSYNCED,
            Flaw.DIRTY_FLAG,
            Flaw.PLAIN_REOPEN,
            Flaw.STALE_MANIFEST)
        .entrySet()
        .stream()
        .map(it -> new CatalogueProvider(it.getKey().design(), it.getKey(), true, it.getValue()));
  }

  Flaw flaw() {
    return flaw;
  }

  boolean isSound() {
    return flaw == Flaw.NONE;
  }

  boolean isSmall() {
    return small;
  }

  @Override
  public String name() {
    String name =
        isSound()
            ? "sound-" + design.name()
            : flaw.name() + (second == Flaw.NONE ? "" : "-and-" + second.name());
    return name.toLowerCase(Locale.ROOT).replace('_', '-') + (small ? "-small" : "");
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return open(directory, SEGMENT_BYTES);
  }

  @Override
  public ForeignLog open(Path directory, long segmentBytes) throws IOException {
    Files.createDirectories(directory);
    return design.open(
        new SegmentFolder(directory, small ? segmentBytes : SEGMENT_BYTES),
        EnumSet.of(flaw, second));
  }

  @Override
  public List<LogProvider> otherSettings() {
    return List.copyOf(
        Stream.concat(all(), withTwoFlaws()).filter(log -> !log.name().equals(name())).toList());
  }

  @Override
  public String toString() {
    return name();
  }
}
