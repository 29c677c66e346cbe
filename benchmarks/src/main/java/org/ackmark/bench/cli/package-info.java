/** The entry point, which lists the commands of all features. Nothing depends on this package. */
package org.ackmark.bench.cli;
