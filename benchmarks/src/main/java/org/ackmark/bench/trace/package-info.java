/**
 * Traces the file system calls of a process, including its threads and children, using a private
 * tracefs instance. Tracing needs root, and never modifies the process.
 *
 * <pre>
 *   TraceInstance ─▶ CpuBuffers ─▶ PageDecoder ─▶ CallResolver ─────────▶ listener
 *   selects events   merges the    TraceEvent     Task, DescriptorTable,  FileCall
 *   and threads      processors                   NameTree, Mappings
 * </pre>
 *
 * <p>Trace events contain only the file descriptors and paths that a program passed as arguments.
 * {@link CallResolver} therefore maintains its own model of the open files, to find the file and
 * the offset of each call. The handlers for the individual system calls are in {@link
 * DescriptorRules}, {@link NameRules}, {@link DataRules} and {@link MappingRules}.
 *
 * <p>There are two entry points. {@link CallTracer} traces newly started processes and records
 * their calls within one directory tree. Where events lack paths, {@link PausedPaths} pauses calls
 * to read them. {@link ProgramTrace} attaches to a running process, never pauses it, and stores no
 * calls. It reads missing state from {@code /proc}: {@link ProcessAttacher} finds the files that
 * are already open, and {@link OpenedPaths} finds the paths that events lack.
 *
 * <p>Written data never enters the trace. The kernel's own events for {@code write} and {@code
 * pwrite64} would copy the data, so these two calls are traced through {@code raw_syscalls}, whose
 * events contain only the register values.
 *
 * <p>Tracing does not capture writes to memory-mapped files, io_uring, Linux AIO, 32-bit programs,
 * or writes to descriptors passed through a socket. With {@code CallTracer}, all traced processes
 * must have the same root directory and mounts as Ackmark. With {@code ProgramTrace}, they must
 * have the same root directory and mounts as the process to which the tracer attached.
 */
package org.ackmark.bench.trace;
