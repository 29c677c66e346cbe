package org.ackmark.bench.run;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.simulated.PowerCuts;
import org.ackmark.bench.machine.doctor.Diagnosis;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.model.RunStatus;

/**
 * Runs the two phases of {@code ackmark run}: performance measurements, then simulated power cuts.
 * The simulation runs last so that the JIT compilation and garbage collection that it causes can't
 * disturb the measurements. Not thread-safe; single use.
 */
final class CostAndLoss extends RunSession {
  private final RunPlan plan;
  private final boolean verbose;

  CostAndLoss(RunPlan plan, boolean verbose) {
    super(plan);
    this.plan = plan;
    this.verbose = verbose;
  }

  @Override
  boolean isVerbose() {
    return verbose;
  }

  @Override
  public String describe(Diagnosis diagnosis) {
    return verbose ? super.describe(diagnosis) : diagnosis.briefText();
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    ExperimentEnd end = super.measure(recording);
    try {
      if (plan.profile().powerCutsNs() > 0) {
        StateBudget each = StateBudget.ofTime(plan.profile().powerCutsNs());
        PowerCuts.simulate(plan.bareLogsToCut(), each, recording);
      }
      ReplicaPowerCuts.of(plan).simulate(recording);
      return end;
    } catch (IOException e) { // the measurements still stand, beside untested losses
      recording.throwIfStopped();
      String reason = "the crash tests did not finish: " + e.getMessage();
      recording.console().notes().println(reason);
      return new ExperimentEnd(RunStatus.FAILED, reason, List.of());
    }
  }
}
