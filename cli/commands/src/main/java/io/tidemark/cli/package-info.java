/**
 * The arguments and the output of the operator's commands for a running cluster; {@code common.admin} does the work
 * that they share with the console. Each command has a package. This one has what they share of the command line and
 * the terminal. The commands that read log directories without a node are in {@code deploy}.
 *
 * <p>Commands run in a process of their own, on its main thread. They depend only on {@code common}.
 */
@NullMarked
package io.tidemark.cli;

import org.jspecify.annotations.NullMarked;
