package org.ackmark.results.baseline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ackmark.results.ResultsException;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Status;
import org.ackmark.results.files.DurableFile;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;

/**
 * Stores baselines (sets of reference runs) under {@code <fingerprint>_<profile
 * hash>/<name>/<run>/}, so that different machine types can share one directory. Copies only the
 * files that a comparison needs. Errors are reported as {@link ResultsException}. Two processes
 * must not add runs concurrently.
 */
public final class BaselineStore {
  private static final List<String> COPIED =
      List.of("run.json", "environment.json", "doctor.json", "probe.json", "observations.jsonl");

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,60}");

  private final Path root;

  /** Uses the given directory, which need not exist yet. */
  public BaselineStore(Path root) {
    this.root = root;
  }

  /** Copies a run into a baseline; rejects one that is incomplete, failed or already there. */
  public Path promote(StoredRun run, String name) {
    requireName(name);
    requireValid(run);
    Path target = folder(run.environment().fingerprint(), run.profileHash(), name);
    Path copy = target.resolve(run.run().id());
    if (Files.exists(copy)) {
      throw new ResultsException(copy, "is already in the baseline");
    }
    try {
      Path next = Files.createDirectories(target.resolve("." + run.run().id() + ".next"));
      for (String file : COPIED) {
        Path source = run.path().resolve(file);
        if (Files.exists(source)) {
          DurableFile.replace(next.resolve(file), Files.readAllBytes(source));
        }
      }
      Files.move(next, copy);
    } catch (IOException e) {
      throw ResultsException.unwritable(copy, e);
    }
    return copy;
  }

  /** Returns the baseline of that name for a run's machine and profile; empty if there is none. */
  public Optional<Baseline> of(StoredRun run, String name) {
    requireName(name);
    return read(run.environment().fingerprint(), run.profileHash(), name);
  }

  /** Returns all baselines, in the order of their directories. */
  public List<Baseline> all() {
    List<Baseline> all = new ArrayList<>();
    for (Path machine : folders(root)) {
      String[] hashes = machine.getFileName().toString().split("_", 2);
      if (hashes.length == 2) {
        folders(machine)
            .forEach(set ->
                read(hashes[0], hashes[1], set.getFileName().toString()).ifPresent(all::add));
      }
    }
    return all;
  }

  private Optional<Baseline> read(String fingerprint, String profileHash, String name) {
    Path folder = folder(fingerprint, profileHash, name);
    return folders(folder).isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Baseline(name, fingerprint, profileHash, StoredRun.oneOrAllUnder(folder)));
  }

  private Path folder(String fingerprint, String profileHash, String name) {
    return root.resolve(fingerprint + "_" + profileHash).resolve(name);
  }

  private static List<Path> folders(Path parent) {
    return RunDirectory.entries(
        parent,
        entry -> Files.isDirectory(entry) && !entry.getFileName().toString().startsWith("."));
  }

  private static void requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "name=" + name + ", must be letters, digits, dots, dashes and underscores");
    }
  }

  private static void requireValid(StoredRun run) {
    if (run.run().status() != RunStatus.COMPLETE || run.torn()) {
      throw new ResultsException(
          run.path(), "is not complete, so it cannot be added to a baseline");
    }
    long valid = run.observations().stream().filter(o -> o.status() == Status.OK).count();
    if (2 * valid < run.observations().size()) {
      throw new ResultsException(
          run.path(),
          "only %s of %s observations are valid, so the run cannot be added to a baseline"
              .formatted(valid, run.observations().size()));
    }
  }
}
