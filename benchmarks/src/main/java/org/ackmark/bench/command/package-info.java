/**
 * Base classes for commands, and the command-line options shared by several commands. This package
 * does not depend on any feature package.
 *
 * <pre>
 *   AckmarkCommand ── ResultCommand ── RecordingCommand     add --verbose; --json; --dir, --out, --resume
 *         └────────── CommandGroup                          has only subcommands
 *   CommandLines ── Converters, ErrorPrinter                values become types, exceptions exit codes
 * </pre>
 */
package org.ackmark.bench.command;
