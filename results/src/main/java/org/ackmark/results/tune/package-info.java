/** The result of a tuning run: its records, the file {@code tune.json}, and its text. */
package org.ackmark.results.tune;
