/**
 * The parts of the benchmark of backups. Each starts SeaweedFS beside the nodes, so the store competes with them for
 * the processors and the disk of this machine.
 */
@NullMarked
package io.tidemark.testing.bench.backup;

import org.jspecify.annotations.NullMarked;
