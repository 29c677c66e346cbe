package org.ackmark.bench.architecture.cycle;

import org.ackmark.bench.architecture.ArchitectureTest.Hen;

/** Forms a cycle with a class of another package. */
public record Egg(Hen hen) {}
