package org.ackmark.bench.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Profiles with impossible replications. */
class BadReplicationTest {
  @TempDir Path directory;

  static Stream<Arguments> profiles() {
    return Stream.of(
        Refusals.of(
            "a level without a quorum",
            "extends: quick\nworkloads:\n  - benchmark: commit\n    level: written\n",
            "4:5: 'level' has no effect without a 'quorum', such as 3/2/2"),
        Refusals.of(
            "half a quorum",
            "extends: quick\nworkloads:\n  - benchmark: commit\n    quorum: 3/2\n",
            "4:13: 'quorum' must be N/R/W, such as 3/2/2, not '3/2'"),
        Refusals.of(
            "more writes than replicas",
            "extends: quick\nworkloads:\n  - benchmark: commit\n    quorum: [1/1/1, 3/2/4]\n",
            "4:21: 'quorum' must have N from 1 to 7, and R and W from 1 to N, but is '3/2/4'"),
        Refusals.of(
            "a log that is read from too few",
            "variants: [sync]\nworkloads: [{benchmark: commit, quorum: 3/1/2}]\n",
            "2:33: 'quorum' has r=1, but a replicated log with n=3 w=2 requires r=2, the number of"
                + " replicas that a new leader reads"),
        Refusals.of(
            "registers under a benchmark of logs",
            "extends: quick\nworkloads:\n  - {benchmark: commit, quorum: 3/2/2, protocol: abd}\n",
            "3:50: 'protocol' can't be 'abd'; valid values: log"),
        Refusals.of(
            "a log of Ratis' under a benchmark of logs",
            "extends: quick\nworkloads:\n  - {benchmark: commit, quorum: 3/2/2, protocol: ratis}\n",
            "3:50: 'protocol' can't be 'ratis' for benchmark 'commit', because Ratis can be"
                + " measured only as a key-value store; use store-put, store-get or store-mix"),
        Refusals.of(
            "Ratis without a majority",
            "extends: quick\nworkloads: [{benchmark: store-put, quorum: 3/1/3, protocol: ratis}]\n",
            "2:36: 'quorum' has r=1 w=3, but with n=3 protocol 'ratis' always uses a majority:"
                + " 3/2/2"),
        Refusals.of(
            "Ratis on hosts",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-put, quorum: 3/2/2, protocol: ratis, placement:"
                + " hosts}]\n",
            "2:36: 'quorum' has placement 'hosts', but replicas of protocol 'ratis' do not"
                + " authenticate each other, so they must run on one machine: use loopback or"
                + " processes"),
        Refusals.of(
            "a disk of Ratis' that is slowed",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-put, quorum: 3/2/2, protocol: ratis, placement:"
                + " processes, fault: slow}]\n",
            "2:36: 'quorum' has fault 'slow', which protocol 'ratis' does not support: use fault"
                + " 'down' or 'back'"),
        Refusals.of(
            "links of Ratis' that are held up",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-put, quorum: 3/2/2, protocol: ratis, placement:"
                + " processes, delay: 1ms}]\n",
            "2:36: 'quorum' has delay or message loss, which protocol 'ratis' does not support"),
        Refusals.of(
            "reads of Ratis' where nothing is read",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-put, quorum: 3/2/2, protocol: ratis, reads:"
                + " default}]\n",
            "2:68: 'reads' has no effect on benchmark 'store-put'"),
        Refusals.of(
            "reads of Ratis' under another protocol",
            """
            variants: [sync]
            workloads: [{benchmark: store-get, quorum: 3/2/2, reads: default}]
            """,
            "2:51: 'reads' has no effect without protocol 'ratis'"),
        Refusals.of(
            "hedged reads of a log",
            "variants: [sync]\nworkloads: [{benchmark: store-get, quorum: 3/2/2, hedging: 2ms}]\n",
            "2:51: 'hedging' has no effect unless the protocol is 'abd' or 'lww' and R < N"),
        Refusals.of(
            "hedged reads of Ratis'",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-get, quorum: 3/2/2, hedging: p95, protocol:"
                + " ratis}]\n",
            "2:51: 'hedging' has no effect unless the protocol is 'abd' or 'lww' and R < N"),
        Refusals.of(
            "hedged reads that all must answer",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-get, quorum: 3/3/1, hedging: p95, protocol:"
                + " lww}]\n",
            "2:51: 'hedging' has no effect unless the protocol is 'abd' or 'lww' and R < N"),
        Refusals.of(
            "hedging where nothing is read",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-put, quorum: 3/2/2, hedging: p95, protocol:"
                + " lww}]\n",
            "2:51: 'hedging' has no effect on benchmark 'store-put'"),
        Refusals.of(
            "hedging after nothing",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-get, quorum: 3/2/2, hedging: on, protocol:"
                + " lww}]\n",
            "2:60: 'hedging' must be off, a delay such as 2ms, or a percentile such as p95, not"
                + " 'on'"),
        Refusals.of(
            "Ratis alone in memory",
            "variants: [sync]\n"
                + "workloads: [{benchmark: store-put, quorum: 1/1/1, protocol: ratis, sync:"
                + " in-memory}]\n",
            "2:36: 'quorum' has sync 'in-memory' with n=1: a single in-memory Ratis replica never"
                + " acknowledges a write"),
        Refusals.of(
            "a sync of Ratis' under another protocol",
            "variants: [sync]\nworkloads: [{benchmark: store-put, quorum: 3/2/2, sync: forced}]\n",
            "2:51: 'sync' has no effect without protocol 'ratis'"),
        Refusals.of(
            "a variant by the name of Ratis",
            "extends: quick\nvariants:\n  - {variant: group, label: ratis}\n",
            "3:29: 'label' must not be the name of another variant, but is 'ratis'"),
        Refusals.of(
            "a level that memory never gets to",
            "variants: [memory]\nworkloads: [{benchmark: commit, quorum: 3/2/2, level: synced}]\n",
            "2:33: variant 'memory' has no files, so it can't acknowledge at level 'synced'; choose"
                + " another variant or level"),
        Refusals.of(
            "a quorum under a benchmark that reads none",
            "variants: [sync]\nworkloads: [{benchmark: recovery, quorum: 3/2/2}]\n",
            "2:35: 'quorum' has no effect on benchmark 'recovery'"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("profiles")
  void isRefusedInOneSentence(String fault, String text, String message) throws IOException {
    Refusals.assertRefused(directory, text, message);
  }
}
