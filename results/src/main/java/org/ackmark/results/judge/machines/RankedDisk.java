package org.ackmark.results.judge.machines;

import java.util.List;

/**
 * One row of the disk ranking: a disk's results, its standing relative to the fastest disk, and its
 * price. Immutable.
 *
 * @param verdict a short description of how the disk compares with the other disks
 * @param price the price of its host; null if the user gave none
 * @param remarks caveats about the results, one clause each
 */
public record RankedDisk(MeasuredDisk disk, String verdict, Price price, List<String> remarks) {
  public RankedDisk {
    remarks = List.copyOf(remarks);
  }

  /**
   * Returns the durable commits per second with many writers, per unit of price; null if unknown.
   */
  public Double commitsPerSecondPerPrice() {
    return price == null || disk.manyWriters() == null
        ? null
        : (Double) (disk.manyWriters().commitsPerSecond() / price.amount());
  }
}
