/**
 * Lets a package use an implementation from a package above it, as a service. This package is
 * internal, and depends on no other.
 */
package org.ackmark.wal.service;
