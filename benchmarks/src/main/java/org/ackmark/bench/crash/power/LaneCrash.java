package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.crash.cause.Crash;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.results.judge.crash.CrashClass;
import org.apache.commons.io.function.IOFunction;

/**
 * Mounts a post-crash disk image on an in-memory device ({@link RecoveryLane}), so that the cause
 * of a failed crash test can be analysed. Two instances from the same run are equal if they
 * describe the same crash. Not thread-safe.
 */
record LaneCrash(
    CrashableRun run, CrashState state, RecoveryLane lane, TracePlayer player, CrashClass judgedAs)
    implements Crash {
  private static final int OTHER_CUTS = 3; // before this one, and as many spread over the run

  LaneCrash(CrashableRun run, CrashState state, RecoveryLane lane) {
    this(run, state, lane, new TracePlayer(run.trace()), state.crashClass());
  }

  /** Returns another crash of this run, which is judged by the same guarantee. */
  private Crash inState(CrashState other) {
    return new LaneCrash(run, other, lane, player, judgedAs);
  }

  @Override
  public long cutNs() {
    return run.trace().atNs(state.cut());
  }

  @Override
  public List<Write> kept() {
    BlockTrace trace = run.trace();
    return Stream.concat(
            trace.writes(0, state.from()).stream().map(trace::whole), trace.kept(state).stream())
        .map(this::write)
        .toList();
  }

  @Override
  public List<Write> dropped() {
    return state.dropped().stream().map(this::write).toList();
  }

  private Write write(Fragment part) {
    DeviceEvent.Write whole = run.trace().write(part.event());
    return new Write(whole.atNs(), whole.offset() + part.from(), part.to() - part.from());
  }

  @Override
  public List<Long> flushesNs() {
    return run.trace().events().subList(0, state.cut()).stream()
        .filter(DeviceEvent.Flush.class::isInstance)
        .map(DeviceEvent::atNs)
        .toList();
  }

  @Override
  public boolean mapsFiles() {
    return run.testedFs().type() != FileSystemType.BTRFS;
  }

  @Override
  public <T> Optional<T> mount(IOFunction<Path, T> visit) throws IOException {
    try {
      return Optional.of(lane.visit(player.image(state), visit));
    } catch (RecoveryLane.UnmountableException e) {
      return Optional.empty();
    }
  }

  @Override
  public boolean passes(Path directory) throws IOException {
    return !run.judge(state, directory).breaks(run.log(), judgedAs);
  }

  @Override
  public Crash at(long atNs) {
    return keptUntil(run.trace().firstAfter(atNs));
  }

  @Override
  public Crash whole() {
    return keptUntil(state.cut());
  }

  private Crash keptUntil(int cut) {
    return inState(new CrashState(CrashState.Shape.KEPT, cut, cut, List.of()));
  }

  @Override
  public List<Crash> others() {
    List<DeviceEvent> events = run.trace().events();
    List<Integer> ends =
        IntStream.range(0, events.size())
            .filter(i -> i != state.cut() && !(events.get(i) instanceof DeviceEvent.Write))
            .boxed()
            .toList();
    List<Integer> earlier = ends.reversed().stream().filter(end -> end < state.cut()).toList();
    List<Integer> cuts = new ArrayList<>();
    for (int i = 0; i < OTHER_CUTS && !ends.isEmpty(); i++) {
      cuts.add(ends.get((ends.size() - 1) * (OTHER_CUTS - i) / OTHER_CUTS));
      earlier.stream().skip(i).limit(1).forEach(cuts::add);
    }
    return cuts.stream()
        .distinct()
        .flatMap(
            cut -> Stream.of(keptUntil(cut), inState(new FlushEpoch(run.trace(), cut).dropped())))
        .toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LaneCrash crash && state.equals(crash.state);
  }

  @Override
  public int hashCode() {
    return state.hashCode();
  }
}
