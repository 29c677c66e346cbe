package org.ackmark.results.judge.sweep;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.PairedRatio;

/**
 * The rows of a run along what its user varied. Immutable.
 *
 * @param panels one for each combination of the other things that vary; not empty
 */
public record Sweep(@JsonIgnore Axis axis, List<Panel> panels) {
  /**
   * The lines that share all conditions.
   *
   * @param conditions such as {@code with records of 4 KiB}; empty if nothing else varies
   * @param lines the safest first
   */
  public record Panel(String conditions, List<Line> lines) {
    /** Returns the lines that have several values on the axis. */
    public List<Line> curves() {
      return lines.stream().filter(line -> line.steps.size() > 1).toList();
    }

    public Stream<Step> steps() {
      return lines.stream().flatMap(line -> line.steps.stream());
    }
  }

  /** One log, with its steps in the order of the axis. */
  public record Line(String name, List<Step> steps) {
    /** Returns its step at a place on the axis; empty if it has none there. */
    public Optional<Step> at(Axis.Value value) {
      return steps.stream().filter(step -> value != null && value.equals(step.value)).findFirst();
    }
  }

  /**
   * A row on its line.
   *
   * @param value null if the axis does not apply to this log, which is then shown for comparison
   * @param row its ratio refers to the line's first step, or for a fault to the time before it
   */
  public record Step(@JsonIgnore Axis.Value value, @JsonUnwrapped Tradeoff row) {
    @JsonProperty("at")
    public String label() {
      return value == null ? null : value.label();
    }

    /** Returns whether its rate may be shown. Nobody may compare the speed of a broken log. */
    public boolean hasRate() {
      return row.perSecond() != null && !row.loses().broken();
    }

    /** Returns whether a statement may rest on its rate. */
    public boolean hasReliableRate() {
      return hasRate()
          && row.summary().trusted()
          && row.status() != Status.FAILED
          && !row.unchecked();
    }

    /** Returns its rate divided by another's; empty unless both have one from the same blocks. */
    public Optional<PairedRatio> ratioTo(Step other) {
      return hasRate() && other.hasRate() ? row.ratioTo(other.row) : Optional.empty();
    }
  }

  /** Returns the sweep of a run's tables; empty if its user varied nothing but the log. */
  public static Optional<Sweep> of(Run run, List<Tradeoffs> tables) {
    return new SweepFinder(run, tables).find();
  }

  /** Returns whether the rows of a table are part of a run's sweep, if the run has one. */
  public static boolean takes(Tradeoffs table) {
    return table.work().benchmark().matches("commit|store-(put|get|mix|scan)");
  }

  @JsonProperty("varied")
  public String axisName() {
    return axis.name();
  }

  /** Returns what the sweep shows, the main statement first; not empty. */
  @JsonProperty
  public List<String> sentences() {
    return new SweepSentences(this).all();
  }
}
