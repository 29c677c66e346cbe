package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.HostUse;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.crash.ReplicaLoss;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.summary.HostBottleneck;
import org.ackmark.results.summary.Work;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.verdict.Gap;

/**
 * Builds the text that recommends a quorum setting for the replicated log. The text also explains
 * the trade-offs of choosing a faster or a safer setting. Immutable.
 *
 * @param settings the quorum settings to compare, safest first; not empty
 */
record QuorumAnswers(List<QuorumSetting> settings, ReplicaLosses losses, AnswerJudge judge) {
  private static final int MAX_NAMED = 3;
  private static final String NEW_LEADER =
      "If the leader's machine fails, writes wait until you start another leader.";

  Answers answers() {
    Predicate<QuorumSetting> survivesMachine = it -> it.machinesSurvived() > 0;
    Optional<QuorumSetting> forMachine = choice(survivesMachine);
    Optional<QuorumSetting> forPower = choice(QuorumSetting::survivesPowerLoss);
    String machine = "To survive one machine failing";
    String power = "To survive power loss on all replicas";
    return new Answers(
        List.of(
            forMachine
                .map(taken ->
                    answer(
                        machine,
                        taken,
                        slowest(taken),
                        NEW_LEADER,
                        lost(taken),
                        unsynced(taken),
                        safer(taken)))
                .orElseGet(() -> none(machine, survivesMachine, "try 3/2/2 SYNCED")),
            forPower
                .map(taken ->
                    answer(
                        power,
                        taken,
                        forMachine.isEmpty() ? slowest(taken) : "",
                        lost(taken),
                        fewerCopies(taken)))
                .orElseGet(() ->
                    none(power, QuorumSetting::survivesPowerLoss, "level SYNCED is required"))),
        notes());
  }

  private Optional<QuorumSetting> choice(Predicate<QuorumSetting> need) {
    return QuorumChoice.among(settings.stream().filter(need).filter(it -> !broken(it)).toList());
  }

  private boolean broken(QuorumSetting setting) {
    return Stream.of(losses.ofOne(setting.point()), losses.ofAll(setting.point()))
        .flatMap(Optional::stream)
        .anyMatch(ReplicaLoss::broken);
  }

  private Answer answer(String need, QuorumSetting taken, String... remarks) {
    boolean cut =
        losses.ofOne(taken.point()).isPresent() && losses.ofAll(taken.point()).isPresent();
    return judge.answer(
        need,
        List.of(new Answer.Pick(taken.label(), taken.cost())),
        Phrases.joined(" ", remarks),
        taken.survivesPowerLoss(),
        Gap.unless(cut, "the replicas had no simulated power cuts", "add -p powerCuts=12s"));
  }

  /** Does not advise a setting that was measured already, without a reliable result. */
  private Answer none(String need, Predicate<QuorumSetting> suitable, String hint) {
    boolean hostWasLost = lostHosts(settings.stream().filter(suitable).toList()).isPresent();
    return new Answer(
        need,
        "no suitable setting has reliable results; %s."
            .formatted(hostWasLost ? "repeat the run when all hosts answer" : hint));
  }

  private static Optional<String> lostHosts(List<QuorumSetting> some) {
    return HostUse.lostIn(some.stream().flatMap(it -> it.measured().all().stream()).toList());
  }

  private static String slowest(QuorumSetting taken) {
    return Optional.ofNullable(taken.measured().summary().hosts())
        .flatMap(hosts -> new HostBottleneck(hosts, taken.quorum()).slowest())
        .orElse("");
  }

  private String lost(QuorumSetting setting) {
    Optional<ReplicaLoss> one = losses.ofOne(setting.point());
    Optional<ReplicaLoss> all = losses.ofAll(setting.point());
    return one.isEmpty() || all.isEmpty()
        ? ""
        : "It lost %s when one replica lost power, and %s when all did."
            .formatted(amount(one.get()), amount(all.get()));
  }

  private static String amount(ReplicaLoss loss) {
    return loss.lost()
        ? "up to " + Quantities.count(loss.lostRecords().max(), "record")
        : "nothing in "
            + Quantities.count(loss.cuts(), "cut")
            + (loss.promised() ? "" : " (not guaranteed)");
  }

  /** Says what the next lower level of the same quorum saves, and what it loses. */
  private String unsynced(QuorumSetting taken) {
    return valid()
        .filter(it -> it.doesLessThan(taken) && it.quorum().replicas() == replicas(taken))
        .filter(it -> it.quorum().writeQuorum() == taken.quorum().writeQuorum())
        .findFirst()
        .map(it -> saving(it, taken))
        .orElse("");
  }

  /** Says what the synced setting with the fewest copies saves. */
  private String fewerCopies(QuorumSetting taken) {
    return valid()
        .filter(it -> it.doesLessThan(taken) && it.survivesPowerLoss())
        .min(Comparator.comparingInt(it -> replicas(it) + it.quorum().writeQuorum()))
        .map(it -> saving(it, taken))
        .orElse("");
  }

  private String saving(QuorumSetting cheaper, QuorumSetting taken) {
    double ratio = cheaper.perSecond() / taken.perSecond();
    String speed = Quantities.times(ratio) + " times as fast" + cheaper.doubt(taken, "faster");
    String risk = risk(cheaper, taken);
    String joint = ratio > 1 ? ", but " : ", and ";
    return "%s is %s%s.".formatted(cheaper.label(), speed, risk.isEmpty() ? "" : joint + risk);
  }

  private String risk(QuorumSetting cheaper, QuorumSetting taken) {
    if (cheaper.machinesSurvived() < taken.machinesSurvived()) {
      return losses
          .ofOne(cheaper.point())
          .filter(loss -> loss.lost() && replicas(cheaper) > 1)
          .map(loss -> "lost " + amount(loss) + " when one replica lost power")
          .orElse(
              cheaper.machinesSurvived() == 0
                  ? "does not survive one machine failing"
                  : "survives fewer machine failures");
    }
    return cheaper.survivesPowerLoss() ? "" : "does not survive power loss on all replicas";
  }

  /** Says what surviving one more machine costs. */
  private String safer(QuorumSetting taken) {
    return choice(it -> it.machinesSurvived() > taken.machinesSurvived())
        .map(it ->
            "%s survives %s failing, at %s of the recommended setting's throughput%s."
                .formatted(
                    it.label(),
                    Quantities.count(it.machinesSurvived(), "machine"),
                    Quantities.percent(100 * it.perSecond() / taken.perSecond()),
                    taken.doubt(it, "slower")))
        .orElse("");
  }

  private Stream<QuorumSetting> valid() {
    return settings.stream().filter(it -> it.measured().valid() && !broken(it));
  }

  private static int replicas(QuorumSetting setting) {
    return setting.quorum().replicas();
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    lostHosts(settings)
        .ifPresent(which ->
            notes.add("A host was lost: %s. Measurements without it are marked.".formatted(which)));
    named(this::broken)
        .ifPresent(names ->
            notes.add(
                "Settings excluded because they lost more data than their guarantee allows: "
                    + names));
    named(it -> !it.measured().valid())
        .ifPresent(names ->
            notes.add(
                "Settings excluded because their measurements failed or were unreliable: "
                    + names));
    int blocks =
        settings.stream().mapToInt(it -> it.measured().summary().used()).max().orElseThrow();
    if (blocks < QuorumSetting.MIN_BLOCKS) {
      notes.add(
          "The answer rests on only %s, so differences may be noise."
              .formatted(Quantities.count(blocks, "measurement block")));
    }
    notes.add(conditions());
    return notes;
  }

  private Optional<String> named(Predicate<QuorumSetting> which) {
    List<String> names = settings.stream().filter(which).map(QuorumSetting::label).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(Phrases.first(MAX_NAMED, ", ", names) + ".");
  }

  private String conditions() {
    QuorumSetting any = settings.getFirst();
    Point point = any.point();
    Work work = Work.of(any.measured().summary());
    String further =
        new Work(work.benchmark(), 0, work.params().without(List.of(Replication.PLACEMENT)))
            .settings();
    return Phrases.joined(
        " ",
        "Measured with %s."
            .formatted(
                Phrases.joined(
                    ", ", point.variant(), Quantities.count(point.writers(), "writer"), further)),
        any.quorum().placement().equals("hosts")
            ? null
            : "The replicas share this machine, which overstates their cost.",
        losses.ofAll(point).isPresent()
            ? "Power was cut on simulated disks."
            : "Loss was not measured.");
  }
}
