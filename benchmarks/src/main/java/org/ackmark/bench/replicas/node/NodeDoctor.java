package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.machine.doctor.Doctor;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.process.DirectoryTrees;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Reason;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/** Runs the doctor and a short probe of the disk on a node, for its leader. */
final class NodeDoctor {
  private static final int WRITE_BYTES = 4096;
  private static final long FILE_BYTES = 1 << 20;
  private static final long PROBE_NS = 250_000_000;

  /** The doctor's own advice names an option that would move the leader's directory. */
  private static final String OTHER_DIRECTORY =
      "give the node a directory on the disk that you want to measure";

  private NodeDoctor() {}

  /**
   * Examines the host in a folder of the node's directory, which it creates and deletes. Blocks for
   * some seconds.
   *
   * @throws IOException if the probe could not write or sync
   */
  static ControlMessage.Examined examine(Path folder, ControlMessage.Examine asked)
      throws IOException {
    Redactor redactor =
        Redactor.standard()
            .hiding(folder, "target")
            .hiding(folder.toAbsolutePath().getParent(), "target");
    try {
      create(folder);
      Diagnosis diagnosis = Doctor.examineFollower(folder, asked.neededBytes(), asked.allowBusy());
      List<Finding> findings =
          diagnosis.findings().stream().map(finding -> forLeader(finding, redactor)).toList();
      return new ControlMessage.Examined(findings, diagnosis.refused() ? 0 : syncNs(folder));
    } catch (IOException | RuntimeException e) {
      throw new IOException(redactor.redact(Reason.of(e)), e);
    } finally {
      DirectoryTrees.delete(folder);
    }
  }

  private static void create(Path folder) {
    try {
      Files.createDirectory(folder);
    } catch (IOException e) {
      // the doctor then examines the parent, and says why it can't be used
    }
  }

  private static long syncNs(Path folder) throws IOException {
    try (Floor floor =
        Floor.open(new PosixDisk(folder), FileMethod.FDATASYNC, WRITE_BYTES, FILE_BYTES)) {
      return Math.round(floor.slice(PROBE_NS).meanNs());
    }
  }

  /** The leader stores the finding, and does not know what to redact on this host. */
  private static Finding forLeader(Finding finding, Redactor redactor) {
    String evidence =
        redactor.redact(finding.evidence()).replace("<target>", "the node's directory");
    String fix = finding.fix();
    if (fix != null) {
      fix = fix.contains("--dir") ? OTHER_DIRECTORY : redactor.redact(fix);
    }
    return new Finding(
        finding.id(), finding.severity(), finding.title(), evidence, fix, null, finding.fact());
  }
}
