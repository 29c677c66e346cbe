/**
 * Starts replica nodes on other hosts with the system's {@code ssh}.
 *
 * <pre>
 *   SshHosts ─┬─ Provisioner   examines a host, and copies the ProgramCopy if it is missing
 *             └─ SshNode       a node that lives as long as its connection
 *                   both: RemoteShell ══ ssh ══ sh, running the resource host.sh
 * </pre>
 *
 * <p>No text of a user, and no secret, is part of a command line of {@code ssh}, except the login
 * itself. All else goes to {@code sh} on standard input, so the login shell does not matter.
 */
package org.ackmark.bench.replicas.ssh;
