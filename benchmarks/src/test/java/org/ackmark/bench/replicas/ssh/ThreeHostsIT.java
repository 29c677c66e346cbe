package org.ackmark.bench.replicas.ssh;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Program;
import org.ackmark.bench.run.DiskFolder;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.environment.HostLink;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.Test;

/** Runs {@code --ssh} with a real sshd, on the hosts of {@code benchmarks/rigs/three-hosts}. */
class ThreeHostsIT {
  private static final int NO_RIG = 77;
  private static final int LEFT_BEHIND = 70;

  /** One host talks at each login, and the other knows its own name as Debian sets it up. */
  private static final String ORDINARY_HOSTS =
      """
      on 1 sh -c 'echo "echo Welcome" >~/.bashrc'
      on 2 sh -c 'echo 127.0.1.1 host2 >/etc/hosts'
      on 0 sh -c 'printf "Host second\\n HostName host2\\n" >~/.ssh/config'
      after() {
        for n in 1 2; do
          bytes=$(on $n cat /sys/class/net/eth1/statistics/rx_bytes)
          [ "$bytes" -lt 1000000 ] || echo "host$n used the data network"
        done
      }
      """;

  private static final String SHORT_RUN =
      "quorum run --ssh root@host1=data1:/srv/data,second:/srv/data --dir /srv/data --allow-busy"
          + " --quorum 3/2/2 --level synced -p blocks=1 -p observation.keptWarmUp=0s"
          + " -p observation.warmUp=500ms -p powerCuts=1s --out";

  private record Ended(int code, String said) {}

  @Test
  void shouldAnswerAfterOneCommandAndLeaveNothingBehind() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path out = folder.path().resolve("out");
      Path hook = Files.writeString(folder.path().resolve("hook"), ORDINARY_HOSTS);
      List<String> words = new ArrayList<>(List.of("--data-network", "--hook", hook.toString()));
      words.add(launcher(folder.path()).toString());
      words.addAll(List.of(SHORT_RUN.split(" ")));
      words.add(out.toString());
      Ended run = rig(folder.path(), words);
      assertEquals(0, run.code(), run.said());
      assertTrue(run.said().matches("(?s).* group +2 of 3 .*"), run.said());
      assertTrue(run.said().contains("host1 used the data network"), run.said());
      assertFalse(run.said().contains("host2 used the data network"), run.said());
      assertTrue(Files.exists(out.resolve("nodes/cyrene-environment.json")), run.said());
      try (Stream<Path> files = Files.walk(out)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String text = Files.readString(file, ISO_8859_1);
          assertFalse(
              Stream.of("root@host1", "=data1", "10.77.0.", "10.78.0.", "/srv/data")
                  .anyMatch(text::contains),
              file + " names a host or its directory");
        }
      }
    }
  }

  @Test
  void shouldNotMeasureOnWithoutAFollowerWhoseLoginDropped() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Path out = folder.path().resolve("out");
      String drop =
          """
          during() {
            until [ -s '%s/observations.jsonl' ]; do sleep 0.1; done
            kill $(pgrep -P "${sshd[2]}") && echo "The login was dropped."
          }
          """
              .formatted(out);
      Path hook = Files.writeString(folder.path().resolve("hook"), drop);
      List<String> words = new ArrayList<>(List.of("--hook", hook.toString()));
      words.add(launcher(folder.path()).toString());
      String run =
          "run --ssh host1:/srv/data,host2:/srv/data --dir /srv/data --allow-busy --quorum 3"
              + " --variant group --threads callbacks --writers 8 -p blocks=4 -p powerCuts=0s"
              + " -p observation.rehearsal=2s --out";
      words.addAll(List.of(run.split(" ")));
      words.add(out.toString());
      Ended ended = rig(folder.path(), words);
      assertEquals(0, ended.code(), ended.said());
      List<Observation> all = RunDirectory.open(out).observations().all();
      assertTrue(ended.said().contains("The login was dropped."), ended.said());
      assertEquals(Optional.empty(), HostUse.lostIn(List.of(all.getLast())), ended.said());
      assertTrue(
          ended.said().contains("3 replicas on this machine, host1 and host2"), ended.said());
      HostLink link = RunDirectory.open(out).environment().followers().get("cyrene").link();
      assertEquals("eth0 eth0", link.leader().name() + " " + link.follower().name());
    }
  }

  @Test
  void shouldNoticeWhatIsLeftBehind() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      Ended run = rig(folder.path(), List.of("ssh", "-n", "host2", "touch /srv/data/log"));
      assertEquals(LEFT_BEHIND, run.code(), run.said());
    }
  }

  /** Lays out this build as an archive, whose launcher never builds. */
  private static Path launcher(Path folder) throws IOException {
    Files.createSymbolicLink(folder.resolve("app"), Path.of("target").toAbsolutePath());
    Path options = Files.copy(Path.of("../jvm.options"), folder.resolve("jvm.options"));
    Files.write(options, Program.quickFlags(), StandardOpenOption.APPEND);
    return Files.copy(
        Path.of("../ackmark"), folder.resolve("ackmark"), StandardCopyOption.COPY_ATTRIBUTES);
  }

  private static Ended rig(Path folder, List<String> words) throws Exception {
    Path output = folder.resolve("said.txt");
    ProcessBuilder rig = new ProcessBuilder("rigs/three-hosts").redirectErrorStream(true);
    rig.command().addAll(words);
    rig.environment().put("ACKMARK_JAVA_HOME", System.getProperty("java.home"));
    rig.environment().put("GRACE", "2");
    Process process = rig.redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(Duration.ofMinutes(8)), "no answer");
    } finally {
      process.destroy();
    }
    String said = Files.readString(output);
    assumeTrue(process.exitValue() != NO_RIG, "SKIPPED: " + said);
    return new Ended(process.exitValue(), said);
  }
}
