/**
 * The log under test: which log it is, how it is opened, and which files it needs. Every feature
 * that measures or crashes a log describes it with these types.
 */
package org.ackmark.bench.subject;
