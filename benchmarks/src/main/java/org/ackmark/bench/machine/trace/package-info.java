/**
 * The file calls of a process with all its threads and children, from a private instance of
 * tracefs. It needs root, and never stops or changes the process.
 *
 * <pre>
 *   TraceInstance ─▶ CpuBuffers ─▶ PageDecoder ─▶ CallResolver ─────────▶ listener
 *   selects events   merges the    TraceEvent     Task, DescriptorTable,  FileCall
 *   and threads      processors                   NameTree, Mappings
 * </pre>
 *
 * <p>The kernel reports descriptors and the paths that a program passed. {@link CallResolver}
 * repeats the kernel's bookkeeping to find the file and the offset of each call. The rules for the
 * calls are in {@link DescriptorRules}, {@link NameRules}, {@link DataRules} and {@link
 * MappingRules}.
 *
 * <p>There are two entries. {@link CallTracer} follows the processes that it sees start, and keeps
 * the calls below one folder; it needs the paths that events have from Linux 6.19 on. {@link
 * ProgramTrace} attaches to a running process, and keeps nothing. It learns from {@code /proc} what
 * it has missed: {@link Adoption} the open files, and {@link OpenedPaths} the paths that events
 * lack.
 *
 * <p>The bytes that are written never reach the trace. The kernel's own events for {@code write}
 * and {@code pwrite64} would copy them, so these two are taken from {@code raw_syscalls}, which has
 * only the registers.
 *
 * <p>A trace does not see stores into a mapping, io_uring and Linux AIO, 32-bit programs, and
 * writes to descriptors that were passed through a socket. All its processes must have the same
 * root folder and mounts: those of this process, or of the one that it attached to.
 */
package org.ackmark.bench.machine.trace;
