package org.ackmark.bench.systems;

import java.util.List;
import org.ackmark.results.Finding;
import org.ackmark.results.Limit;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.ProbePoint;

/**
 * The result of {@code ackmark check}: the commit rate a disk sustains with a storage system's
 * write pattern, and whether the disk meets the requirement. Immutable.
 *
 * @param note which product is meant, if it has a namesake; absent if not
 * @param directory description of the devices below the directory
 * @param writeCache {@code write back} or {@code write through}; absent if the device does not
 *     report it
 * @param written how the disk was written, and whether it is certain that the system writes like
 *     this
 * @param alone commits with their own syncs, one after another
 * @param grouped several commits with one sync; absent if the setting does not share syncs
 * @param commitsPerSecond number of commits per second that the disk sustains
 * @param driftPercent difference between the fastest and the slowest round
 * @param needs the requirement; absent if there is none
 * @param bounds the latency limits in the requirement; absent if there are none
 * @param source source of the requirement; absent if the user gave it
 * @param outcome whether the requirement is met; absent if there is none
 * @param reason why the outcome is inconclusive; absent if it is not
 * @param notJudged further vendor requirements that were not checked; absent if none
 * @param instead other settings that still sync, and meet the requirement or let no commit wait for
 *     the disk; only if this one does not meet it
 * @param syncs the doctor's findings about syncs
 * @param plateaus the levels of the rate in a long check: one if it never dropped; absent in a
 *     short check. The other values and the outcome are those of the last, which is the lowest
 * @param droppedAtNs when the rate first dropped, since the first write; absent if it did not
 * @param limit the bottleneck of single commits; absent if none were written
 */
record CheckResult(
    String system,
    String setting,
    String note,
    String directory,
    String writeCache,
    String written,
    ProbePoint alone,
    ProbePoint grouped,
    Double commitsPerSecond,
    double driftPercent,
    String needs,
    String bounds,
    String source,
    Outcome outcome,
    String reason,
    String notJudged,
    List<DurabilitySetting> instead,
    List<Finding> syncs,
    List<Plateau> plateaus,
    Long droppedAtNs,
    Limit limit) {

  CheckResult {
    instead = List.copyOf(instead);
    syncs = List.copyOf(syncs);
    plateaus = plateaus == null ? null : List.copyOf(plateaus);
  }

  CheckResult withLimit(Limit found) {
    return new CheckResult(
        system,
        setting,
        note,
        directory,
        writeCache,
        written,
        alone,
        grouped,
        commitsPerSecond,
        driftPercent,
        needs,
        bounds,
        source,
        outcome,
        reason,
        notJudged,
        instead,
        syncs,
        plateaus,
        droppedAtNs,
        found);
  }
}
