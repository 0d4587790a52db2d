/**
 * Small tools for work that runs as tasks of a shard: waiting for several results, limiting, retrying and stopping.
 * They use only the ports, so they run unchanged in a simulation. Each class says which threads may use it.
 */
@NullMarked
package io.tidemark.common.task;

import org.jspecify.annotations.NullMarked;
