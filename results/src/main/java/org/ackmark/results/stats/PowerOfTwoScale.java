package org.ackmark.results.stats;

import java.util.Arrays;

/**
 * Rescales floating-point values to a magnitude near 1, so that their sums and squares neither
 * overflow nor underflow. The scale factor is a power of two, so scaling adds no rounding error.
 * Immutable.
 */
record PowerOfTwoScale(int exponent) {

  static PowerOfTwoScale of(double[]... samples) {
    double greatest =
        Arrays.stream(samples).flatMapToDouble(Arrays::stream).map(Math::abs).max().orElse(0);
    return new PowerOfTwoScale(Math.getExponent(greatest));
  }

  double[] down(double[] values) {
    return Arrays.stream(values).map(value -> Math.scalb(value, -exponent)).toArray();
  }

  double up(double value) {
    return Math.scalb(value, exponent);
  }
}
