/** The result of {@code ackmark tune}, which is stored as {@code tune.json}. */
package org.ackmark.results.judge.tune;
