/**
 * Reads a cluster for its diagnosis: from Kafka's admin client, and from each node by a request for its status. What
 * does not respond becomes a value of the result, so one dead node neither fails nor delays the others. Owned by a
 * command's main thread, which it blocks for seconds at most.
 */
@NullMarked
package io.tidemark.cli.health.read;

import org.jspecify.annotations.NullMarked;
