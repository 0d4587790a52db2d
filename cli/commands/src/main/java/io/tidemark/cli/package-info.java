/**
 * The operator's commands for a running cluster. They use only Kafka's own clients, so they work with Apache Kafka as
 * well. Each command has a package; four packages are shared: {@code cluster} connects to the nodes, {@code health}
 * judges what they say, {@code show}
 * formats output for the terminal, and {@code record} converts records to and from JSON. The commands that read log
 * directories without a node are in {@code deploy}.
 *
 * <p>Commands run in a process of their own, on its main thread. They may depend on {@code common} and on no other
 * room.
 */
@NullMarked
package io.tidemark.cli;

import org.jspecify.annotations.NullMarked;
