/** Words and lays out the result of {@code ackmark watch}, for a terminal and for the report. */
package org.ackmark.results.show.watch;
