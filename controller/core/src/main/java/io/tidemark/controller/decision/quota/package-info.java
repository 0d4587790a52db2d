/**
 * The decision about client quotas: limits for the requests of users, client ids and addresses on each broker.
 *
 * <p>A pure function. Threads: any; in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.quota;

import org.jspecify.annotations.NullMarked;
