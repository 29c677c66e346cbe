/**
 * Names what limits a log. Every command asks {@link org.ackmark.results.judge.limit.Bottleneck},
 * whose parts each have a class that decides and one that words.
 *
 * <pre>
 * evidence                          decides        words
 * an observation, as ResourceUse    ResourceRule   ResourceText
 * MachineUse: pauses and quota      Bottleneck     MachineText
 * DeviceUse and LogUse              DeviceRule     DeviceText
 * SlowCommits                       TailRule       TailText
 * </pre>
 *
 * <p>A pause of the machine or the JVM makes syncs appear slow, so the rule excludes pauses before
 * it considers the disk. If the evidence matches no cause, the limit is unknown.
 */
package org.ackmark.results.judge.limit;
