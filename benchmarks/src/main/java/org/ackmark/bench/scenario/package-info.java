/**
 * What makes a load like that of a database: mixed record sizes, bursts, and background I/O such as
 * a checkpoint. This package only describes and parses them.
 */
package org.ackmark.bench.scenario;
