/**
 * Completes command lines in bash and zsh. {@link io.tidemark.cli.completion.CompletionModel} derives what can follow
 * each command from the program's annotations, so a new command needs nothing here. The scripts look options and values
 * up in this model without starting the program, which they call only for names from the cluster, and kill after a
 * second. Called by a command's main thread.
 */
@NullMarked
package io.tidemark.cli.completion;

import org.jspecify.annotations.NullMarked;
