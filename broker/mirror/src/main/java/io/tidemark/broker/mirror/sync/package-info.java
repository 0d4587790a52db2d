/**
 * Copies all but the records from the source of a mirror: topics, configs, ACLs, quotas and the offsets of groups. Each
 * mirror has a thread ({@code SyncWorker}) that runs one {@code SyncRound} after the other, and blocks while a shard
 * exchanges its requests. A check is a round that applies nothing.
 */
@NullMarked
package io.tidemark.broker.mirror.sync;

import org.jspecify.annotations.NullMarked;
