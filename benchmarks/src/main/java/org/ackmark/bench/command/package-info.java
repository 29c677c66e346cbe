/**
 * Base classes for commands, and the command-line options shared by several commands. This package
 * does not depend on the packages that implement individual commands.
 *
 * <pre>
 *   AckmarkCommand                  provides --verbose
 *     ├── CommandGroup              only groups subcommands
 *     └── ResultCommand             adds --json
 *           └── RecordingCommand    adds --dir, --out and --resume
 *   CommandLines                    creates the parser
 *     ├── Converters                converts option values to Java types
 *     └── ErrorPrinter              converts exceptions to messages and exit codes
 * </pre>
 */
package org.ackmark.bench.command;
