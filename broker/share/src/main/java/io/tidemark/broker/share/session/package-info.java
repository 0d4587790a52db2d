/**
 * The sessions of share consumers with this broker (KIP-932), and their requests.
 *
 * <pre>
 *   ShareFetch -> {@link io.tidemark.broker.share.session.ConnectionShareSessions} -> {@link io.tidemark.broker.share.session.ShareSession}
 *              -> {@link io.tidemark.broker.share.session.RunningShareFetch} -> asks the shards of its partitions in turn, and waits for records
 * </pre>
 *
 * <p>A session belongs to its connection, and is owned by the connection's shard. When the connection closes, what the
 * session has is delivered to others.
 */
@NullMarked
package io.tidemark.broker.share.session;

import org.jspecify.annotations.NullMarked;
