/**
 * The operator's commands for a running cluster. They use only Kafka's own clients and the schema registry's API, so
 * they work with Apache Kafka as well. Each command has a package; five packages are shared: {@code cluster} connects
 * to the nodes, {@code registry} to the schema registry, {@code health} judges what the nodes say, {@code show}
 * formats output for the terminal, and {@code record} converts records to and from JSON. The commands that read log
 * directories without a node are in {@code deploy}.
 *
 * <p>Commands run in a process of their own, on its main thread. They may depend on {@code common} and on no other
 * room.
 */
@NullMarked
package io.tidemark.cli;

import org.jspecify.annotations.NullMarked;
