package org.ackmark.bench.systems;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.results.judge.answer.BackgroundComparison;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.ProbePoint;

/**
 * The result of {@code ackmark check}: the commit rate a disk sustains with a storage system's
 * write pattern, and whether the disk meets the requirement. Immutable.
 *
 * @param note clarifies which product is meant if several have the same name; absent otherwise
 * @param directory a description of the block devices that hold the tested directory
 * @param writeCache {@code write back} or {@code write through}; absent if the device does not
 *     report it
 * @param written a description of the write pattern, which also states whether the pattern is
 *     unverified
 * @param alone the results with one sync per commit
 * @param grouped the results with several commits per sync; absent if the setting has no group
 *     commit
 * @param paced the results at the required rate; absent without one, or if no commit waits
 * @param commitsPerSecond number of commits per second that the disk sustains at full speed; absent
 *     if no commit waits for a sync
 * @param judged the values that were judged; absent if nothing was measured
 * @param driftPercent the speed difference between the fastest and the slowest measurement round
 * @param needs the requirement; absent if there is none
 * @param bounds the latency limits in the requirement; absent if there are none
 * @param source source of the requirement; absent if the user gave it
 * @param outcome whether the requirement is met; absent if there is none
 * @param reason why the outcome is inconclusive, or which layer drops syncs; absent otherwise
 * @param tried the evidence for a requirement that is met; absent otherwise
 * @param notJudged further vendor requirements that were not checked; absent if none
 * @param instead alternative settings, listed only if the checked setting fails the requirement.
 *     Each alternative still syncs its data, and either passes the test at full speed or does not
 *     make commits wait for the disk
 * @param syncs the findings of {@code ackmark doctor} about this disk's syncs
 * @param plateaus the periods of steady throughput in a long check; absent in a short check. The
 *     other values and the outcome describe the last period, which is the slowest
 * @param droppedAtNs the time from the first write to the first throughput drop; absent if there
 *     was no drop
 * @param limit the bottleneck with one sync per commit; absent if no such commits were written
 */
@RecordBuilder
record CheckResult(
    String system,
    String setting,
    String note,
    String directory,
    String writeCache,
    String written,
    ProbePoint alone,
    ProbePoint grouped,
    PacedCommits.Result paced,
    Double commitsPerSecond,
    String judged,
    double driftPercent,
    String needs,
    String bounds,
    String source,
    Outcome outcome,
    String reason,
    String tried,
    String notJudged,
    List<DurabilitySetting> instead,
    List<Finding> syncs,
    List<Plateau> plateaus,
    Long droppedAtNs,
    Limit limit,
    BackgroundComparison background)
    implements CheckResultBuilder.With {

  CheckResult {
    instead = List.copyOf(instead);
    syncs = List.copyOf(syncs);
    plateaus = plateaus == null ? null : List.copyOf(plateaus);
  }
}
