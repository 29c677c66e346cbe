/** Renders what logs, programs and storage systems lost in crash tests, for a terminal. */
package org.ackmark.results.show.crash;
