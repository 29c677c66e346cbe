/**
 * Data types, storage ({@code tune.json}) and text formatting for the results of {@code ackmark
 * tune}.
 */
package org.ackmark.results.tune;
