/**
 * The commands that read stored runs: {@code compare}, {@code gate}, {@code baseline}, {@code
 * export}, {@code history}, {@code machines} and {@code report}. They find the runs and print the
 * result. The statistics, tables and charts are in the module {@code results}.
 */
package org.ackmark.bench.analysis;
