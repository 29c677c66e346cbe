package org.ackmark.bench.engine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.ackmark.bench.jmh.TimeSliceCoordinator;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.replicas.spec.Hosts;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogSpec;

/**
 * Measures the windows of every command that records a run. For each it prepares the log's files,
 * lets a worker JVM run the window's {@link Loop}, and waits until the disk is idle again. The
 * methods block. Not thread-safe.
 */
public final class Runner {
  private final Recording recording;
  private final Hosts hosts; // null if all replicas run on this machine
  private final Map<Path, Integer> used = new HashMap<>(); // the replicas in each directory

  public Runner(Recording recording, Optional<Hosts> hosts) {
    this.recording = recording;
    this.hosts = hosts.orElse(null);
  }

  /** Measures one window. A failure inside the worker becomes part of the attempt. */
  public Attempt run(Window window) throws IOException, InterruptedException {
    return run(List.of(window)).getFirst();
  }

  /**
   * Measures the windows of one point in several builds, in alternating time slices if they can.
   */
  public List<Attempt> run(List<Window> arms) throws IOException, InterruptedException {
    if (arms.getFirst().subject().inTurns()) {
      return inTurns(arms);
    }
    List<Attempt> attempts = new ArrayList<>();
    for (int place = 0; place < arms.size(); place++) {
      attempts.add(arms.get(place).loop().measure(prepare(arms, place)));
    }
    return attempts;
  }

  /** Lets each arm warm up while the others rest, then measures them in alternating slices. */
  private List<Attempt> inTurns(List<Window> arms) throws IOException, InterruptedException {
    List<ReadyWindow> ready = new ArrayList<>();
    for (int place = 0; place < arms.size(); place++) {
      ready.add(prepare(arms, place));
    }
    List<Future<Attempt>> running = new ArrayList<>();
    try (ExecutorService jvms = Executors.newFixedThreadPool(arms.size());
        TimeSliceCoordinator table = TimeSliceCoordinator.open()) {
      ReadyWindow.Turns turns = new ReadyWindow.Turns(table.socket(), arms.size());
      for (ReadyWindow arm : ready) {
        Future<Attempt> jvm = jvms.submit(() -> arm.window().loop().measure(arm.taking(turns)));
        running.add(jvm);
        table.seat(jvm::isDone);
      }
      if (arms.getFirst().rules().warmsInTurns()) {
        table.play(WarmUp.IN_TURNS_NS);
        table.seatAgain(() -> running.stream().filter(jvm -> !jvm.isDone()).count());
      }
      table.play(arms.getFirst().lengthNs());
    }
    recording.settle(ready.stream().map(ReadyWindow::folder).toList());
    return Tasks.results(running);
  }

  /** Some files are faster than others, so a directory goes with a place in the changing order. */
  private ReadyWindow prepare(List<Window> arms, int place) throws IOException {
    Instant startedAt = Instant.now();
    Window window = arms.get(place);
    Path folder =
        recording.folder(
            arms.stream().map(it -> it.subject().folderName()).sorted().toList().get(place));
    LogSpec log = window.point().log();
    LogSpec stocked = window.subject().files().prepare(folder, window.room().storedBytes());
    boolean newFiles = used.getOrDefault(folder, 0) < log.replicas() || !log.recycles();
    used.merge(folder, log.replicas(), Math::max);
    return new ReadyWindow(
        window,
        recording,
        hosts,
        folder,
        window.room().ownSpares() ? log : stocked,
        newFiles,
        startedAt,
        null);
  }

  /**
   * Checks the space for a window whose size was not known when the run began.
   *
   * @throws org.ackmark.bench.machine.DirectoryException if there is too little
   */
  public void requireFree(Window window) throws IOException {
    long presentBytes =
        DirectoryTrees.files(recording.folder(window.subject().folderName())).stream()
            .map(Path::toFile)
            .mapToLong(File::length)
            .sum();
    long neededBytes = window.subject().files().neededBytes(window.room().storedBytes());
    recording.work().requireFree(neededBytes - presentBytes);
  }

  /** Deletes the logs of all windows so far. Their JVMs must have ended. */
  public void renewFiles() throws IOException {
    for (Path folder : used.keySet()) {
      DirectoryTrees.delete(folder.resolve("log"));
    }
    used.clear();
  }
}
