/**
 * The base classes of commands, and the options that several features share. This package knows no
 * feature.
 *
 * <pre>
 *   AckmarkCommand ── ResultCommand ── RecordingCommand     add --verbose; --json; --dir, --out, --resume
 *         └────────── CommandGroup                          has only subcommands
 *   CommandLines ── Converters, ErrorPrinter                values become types, exceptions exit codes
 * </pre>
 */
package org.ackmark.bench.command;
