/**
 * The machines that a run uses: a network address for each node and for each group of clients, the nodes' processes on
 * them, and where a fault needs it a disk and a clock for each node. {@link io.tidemark.testing.faults.machine.Machines}
 * is what the rest of a run sees of them. Faults call it from several threads. The {@link io.tidemark.testing.faults.machine.Platform} decides whether a machine is a container or a network namespace.
 */
@NullMarked
package io.tidemark.testing.faults.machine;

import org.jspecify.annotations.NullMarked;
