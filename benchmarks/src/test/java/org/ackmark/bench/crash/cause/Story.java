package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.OperationHistory.Line;
import org.ackmark.bench.crash.lab.Acknowledgement;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Flag;
import org.ackmark.bench.trace.FileCall.Kind;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.Diagnosis;
import org.apache.commons.io.function.IOFunction;

/** A made-up run: its calls one after another, and the files that its crashes leave. */
final class Story {
  private final Path folder;
  private final State prepared;
  private final List<FileCall> calls = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();
  private final Map<String, Long> numbers = new HashMap<>();
  private final List<Crash> passing = new ArrayList<>();
  private final List<String> unread = new ArrayList<>();
  private long nowNs = 1000;
  private long cutNs;
  private String gaps = "";
  private String needed = "nothing";
  private int neededBytes = 1;
  private State end; // null if it is like the start

  /** Begins with files of these sizes. */
  Story(Path folder, Map<String, Integer> sizes) throws IOException {
    this.folder = folder;
    prepared = new State(files(sizes), 0, true);
  }

  private Path files(Map<String, Integer> sizes) throws IOException {
    Path top = Files.createTempDirectory(folder, "state");
    for (Map.Entry<String, Integer> each : sizes.entrySet()) {
      Path file = top.resolve(each.getKey());
      Files.createDirectories(file.getParent());
      Files.write(file, new byte[each.getValue()]);
    }
    return top;
  }

  /** Adds steps such as {@code write wal 10}, {@code fsync wal} and {@code ack 1}. */
  Story does(String steps) {
    for (String step : steps.split(", ", -1)) {
      String[] words = step.split(" ", -1);
      switch (words[0]) {
        case "begin" -> print(step + " put k v");
        case "ack" -> print(step);
        case "cut" -> cut();
        case "write" -> call(Kind.WRITE, "write", words[1], "", Long.parseLong(words[2]), 0);
        case "create" -> {
          numbers.put(words[1], nowNs);
          call(Kind.CREATE, "openat", words[1], "", FileCall.UNKNOWN, 0);
        }
        case "truncate" -> call(Kind.TRUNCATE, "openat", words[1], "", 0, 0);
        case "rename" -> {
          call(Kind.RENAME, "rename", words[1], words[2], FileCall.UNKNOWN, 0);
          numbers.put(words[2], numbers.remove(words[1]));
        }
        case "unlink" -> call(Kind.UNLINK, "unlink", words[1], "", FileCall.UNKNOWN, 0);
        case "fsync" -> call(Kind.SYNC, "fsync", words[1], "", FileCall.UNKNOWN, 0);
        case "eio" -> call(Kind.SYNC, "fsync", words[1], "", FileCall.UNKNOWN, -5);
        case "io_setup", "io_uring_setup" ->
            call(Kind.ASYNC_SETUP, words[0], "", "", FileCall.UNKNOWN, 0);
        case "sync_file_range" -> call(Kind.WRITE_BACK, words[0], words[1], "", 0, 0);
        default -> throw new IllegalArgumentException("step=" + step);
      }
    }
    return this;
  }

  private void call(Kind kind, String name, String path, String newPath, long length, long result) {
    long file = path.isEmpty() ? 0 : numbers.computeIfAbsent(path, _ -> nowNs);
    Set<Flag> flags =
        path.equals("dir")
            ? Set.of(Flag.FOLDER)
            : newPath.isEmpty() ? Set.of() : Set.of(Flag.REPLACES);
    calls.add(
        new FileCall(
            kind,
            name,
            path,
            newPath,
            file,
            FileCall.UNKNOWN,
            length,
            flags,
            nowNs,
            nowNs + 5,
            1,
            result));
    nowNs += 10;
  }

  private void print(String line) {
    call(Kind.OUTPUT, "write", "", "", line.length() + 1L, 0);
    unread.add(line);
  }

  /** Reads all lines only now, as a busy machine does. */
  private void read() {
    unread.forEach(line -> lines.add(new Line(line, nowNs)));
    unread.clear();
    nowNs += 10;
  }

  private void cut() {
    read();
    cutNs = nowNs;
    nowNs += 10;
  }

  /** Adds a crash at this point that leaves such files, and after which the check passes. */
  Story passesWith(Map<String, Integer> sizes) throws IOException {
    read();
    passing.add(new State(files(sizes), nowNs, true));
    return this;
  }

  /** Lets the check pass whenever this file has content. */
  Story needing(String file) {
    needed = file;
    return this;
  }

  /** Ends the run with a file of this size, which lets the check pass. */
  Story endingWith(String file, int bytes) throws IOException {
    end = new State(files(Map.of(file, bytes)), nowNs, true);
    neededBytes = bytes;
    return needing(file);
  }

  Story withGaps(String why) {
    gaps = why;
    return this;
  }

  /**
   * Explains a crash at the cut that leaves such files.
   *
   * @param lost the oldest lost acknowledgement; empty if the recovery failed
   */
  Diagnosis explain(String lost, Map<String, Integer> sizes) throws IOException {
    return explain(lost, files(sizes));
  }

  /** Explains a crash that leaves the very files from before the run. */
  Diagnosis explainUnchanged(String lost) throws IOException {
    return explain(lost, prepared.files);
  }

  private Diagnosis explain(String lost, Path files) throws IOException {
    read();
    Acknowledgement oldest =
        lines.stream()
            .filter(line -> line.text().equals("ack " + lost))
            .map(line -> new Acknowledgement(lost, line.readNs()))
            .findFirst()
            .orElse(null);
    ContentFault fault = lost.isEmpty() ? ContentFault.REFUSED : ContentFault.NONE;
    StateVerdict verdict =
        new StateVerdict(
            new RecoveryFinding(0, fault, "it failed", 1),
            1,
            StateVerdict.LostRecords.NONE,
            oldest);
    return CauseAnalysis.of(
        new State(files, cutNs, false), verdict, new RecordedCalls(calls, "", gaps), lines);
  }

  /** A state whose device was written until the cut, so that only its files show what is lost. */
  private final class State implements Crash {
    private final Path files;
    private final long atNs;
    private final boolean passes;

    State(Path files, long atNs, boolean passes) {
      this.files = files;
      this.atNs = atNs;
      this.passes = passes;
    }

    @Override
    public long cutNs() {
      return atNs;
    }

    @Override
    public List<Write> kept() {
      return List.of(new Write(atNs, 0, 512));
    }

    @Override
    public List<Write> dropped() {
      return List.of();
    }

    @Override
    public List<Long> flushesNs() {
      return List.of();
    }

    @Override
    public boolean mapsFiles() {
      return false;
    }

    @Override
    public <T> Optional<T> mount(IOFunction<Path, T> visit) throws IOException {
      Map<Path, byte[]> before = contents();
      T result = visit.apply(files);
      Map<Path, byte[]> after = contents();
      for (Path file : after.keySet()) {
        if (!before.containsKey(file)) {
          Files.delete(file);
        }
      }
      for (Map.Entry<Path, byte[]> file : before.entrySet()) {
        if (!Arrays.equals(file.getValue(), after.get(file.getKey()))) {
          Files.write(file.getKey(), file.getValue());
        }
      }
      return Optional.of(result);
    }

    private Map<Path, byte[]> contents() throws IOException {
      Map<Path, byte[]> contents = new HashMap<>();
      try (Stream<Path> all = Files.walk(files)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          contents.put(file, Files.readAllBytes(file));
        }
      }
      return contents;
    }

    @Override
    public boolean passes(Path directory) {
      return passes || directory.resolve(needed).toFile().length() >= neededBytes;
    }

    @Override
    public Crash at(long ns) {
      return ns == Long.MAX_VALUE && end != null ? end : prepared;
    }

    @Override
    public Crash whole() {
      return this;
    }

    @Override
    public List<Crash> others() {
      return passing;
    }
  }
}
