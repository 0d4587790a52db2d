/** The parts of the benchmark of the commands. They run each command as a process, against one node. */
@NullMarked
package io.tidemark.testing.bench.commands;

import org.jspecify.annotations.NullMarked;
