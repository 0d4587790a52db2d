/**
 * The examination of a run after its end, when the nodes have stopped: whether the logs of all replicas are equal, how
 * long the faults kept writers waiting, and what each workload has done. Everything is read from files, by one thread.
 */
@NullMarked
package io.tidemark.testing.faults.result;

import org.jspecify.annotations.NullMarked;
