package org.ackmark.results.calibration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.files.DurableFile;
import org.ackmark.results.files.ProfileHash;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.json.JsonReader;
import org.ackmark.results.json.JsonText;

/**
 * Stores noise calibrations in a directory, with one file per machine and profile, named after the
 * machine fingerprint and profile hash. Files are replaced atomically and synced. Errors are
 * reported as {@link ResultsException}.
 *
 * @param folder the directory of the files, which need not exist yet
 */
public record CalibrationFile(Path folder) {

  /** Stores a calibration, replacing an older one of the same machine and profile. */
  public Path write(Calibration calibration) {
    Path file = file(calibration.fingerprint(), calibration.profileHash());
    String text = JsonText.pretty(calibration);
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw ResultsException.unwritable(folder, e);
    }
    DurableFile.replace(file, text);
    return file;
  }

  /** Returns the calibration for a run's machine, profile and method version, if there is one. */
  public Optional<Calibration> of(StoredRun run) {
    return of(run.environment().fingerprint(), run.run());
  }

  /** Like {@link #of(StoredRun)}, for a run that has just started on the given machine. */
  public Optional<Calibration> of(String fingerprint, Run run) {
    Path file = file(fingerprint, ProfileHash.of(run.profile()));
    return Optional.of(file)
        .filter(Files::exists)
        .map(CalibrationFile::read)
        .filter(found -> found.methodVersion() == run.methodVersion()) // else predates an upgrade
        .map(found -> checked(found, file, fingerprint, run));
  }

  /** Reads a calibration; throws a ResultsException if machine, profile or method do not match. */
  public static Calibration read(Path file, StoredRun run) {
    return checked(read(file), file, run.environment().fingerprint(), run.run());
  }

  private static Calibration read(Path file) {
    return new JsonReader(Calibration.SCHEMA).object(file, Calibration.class);
  }

  private static Calibration checked(Calibration read, Path file, String fingerprint, Run run) {
    same(file, "fingerprint", read.fingerprint(), fingerprint);
    same(file, "profile", read.profileHash(), ProfileHash.of(run.profile()));
    same(file, "method version", read.methodVersion(), run.methodVersion());
    return read;
  }

  private static void same(Path file, String what, Object calibrated, Object run) {
    if (!calibrated.equals(run)) {
      throw new ResultsException(
          file, "was calibrated for " + what + " " + calibrated + ", but the run has " + run);
    }
  }

  private Path file(String fingerprint, String profileHash) {
    return folder.resolve(fingerprint + "_" + profileHash + ".json");
  }
}
