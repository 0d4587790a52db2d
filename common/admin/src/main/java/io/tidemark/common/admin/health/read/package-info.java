/**
 * Reads a cluster for its diagnosis: from Kafka's admin client, and from each node by a request for its status. What
 * does not respond becomes a value of the result, so one dead node neither fails nor delays the others.
 */
@NullMarked
package io.tidemark.common.admin.health.read;

import org.jspecify.annotations.NullMarked;
