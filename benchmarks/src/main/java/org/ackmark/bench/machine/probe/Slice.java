package org.ackmark.bench.machine.probe;

/**
 * The result of one short measurement period of the disk probe: the number of completed writes and
 * the elapsed time. The writes may be sequential or concurrent.
 */
public record Slice(long operations, long elapsedNs) {

  /** Returns the elapsed time per operation. With one write at a time, this is its cost. */
  public double meanNs() {
    return (double) elapsedNs / operations;
  }

  public double opsPerSecond() {
    return operations * 1e9 / elapsedNs;
  }

  public Slice plus(Slice other) {
    return new Slice(operations + other.operations, elapsedNs + other.elapsedNs);
  }
}
