/**
 * The program {@code tidemark}: its command line, and how it reports errors to an operator in one sentence. It may use
 * all other modules, and none of them uses it.
 *
 * <p>Each command is a class, created and run on the process's main thread. Its exit code is 0 if it succeeded, 1 if it
 * failed, and 2 if its command line was invalid. A command writes to the writers of its {@link picocli.CommandLine} and
 * never to {@code System.out}, so that a test can read its output.
 */
@NullMarked
package io.tidemark.deploy;

import org.jspecify.annotations.NullMarked;
