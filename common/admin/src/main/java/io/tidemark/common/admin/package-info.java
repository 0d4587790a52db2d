/**
 * Reads and changes a running cluster as a client, for the commands and the console. It uses Kafka's own clients,
 * NodeStatus and the schema registry's API, and has no command line and no terminal.
 *
 * <p>Unless a class says otherwise, one thread owns an object and blocks on it: a command's main thread, or that of a
 * request to the console. A failure is a {@link io.tidemark.common.admin.CommandException} with a message for the
 * operator.
 */
@NullMarked
package io.tidemark.common.admin;

import org.jspecify.annotations.NullMarked;
