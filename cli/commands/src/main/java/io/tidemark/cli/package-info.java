/**
 * The arguments and the output of the operator's commands for a running cluster; {@code common.admin} does the work
 * that they share with the console. Each command has a package, and {@code cluster}, {@code registry} and {@code show}
 * are shared. The commands that read log directories without a node are in {@code deploy}.
 *
 * <p>Commands run in a process of their own, on its main thread. They depend only on {@code common}.
 */
@NullMarked
package io.tidemark.cli;

import org.jspecify.annotations.NullMarked;
