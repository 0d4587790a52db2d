/**
 * The sessions of share consumers with this broker (KIP-932), and their requests.
 *
 * <pre>
 *   ShareFetch -> {@link io.tidemark.broker.share.session.ShareSessions} -> {@link io.tidemark.broker.share.session.ShareSession}
 *              -> {@link io.tidemark.broker.share.session.RunningShareFetch} -> asks the shards of its partitions in turn, and waits for records
 * </pre>
 *
 * <p>Any connection of its principal can use a session. The session and its fetches are owned by the shard of the
 * connection that has begun it, and requests of other connections are sent there as tasks. After that connection has
 * closed, the session's records are delivered to others.
 */
@NullMarked
package io.tidemark.broker.share.session;

import org.jspecify.annotations.NullMarked;
