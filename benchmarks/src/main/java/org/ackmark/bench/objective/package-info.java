/**
 * What a user requires of a log: response times, a rate, and how much may be lost in which crash.
 */
package org.ackmark.bench.objective;
