/**
 * The broker's side of Fetch: sessions (KIP-227), pending fetches, and responses that are collected from several
 * shards.
 *
 * <pre>
 *   api.FetchApi -> {@link io.tidemark.broker.fetch.ConnectionFetches} of the connection -> {@link io.tidemark.broker.fetch.FetchSession}
 *                -> its share on each shard that has partitions of it -> results are merged into one response
 * </pre>
 *
 * <p><b>A session belongs to its connection.</b> On another connection its id is not found, and the client creates a
 * new session, as it does when a broker has evicted one. In return, connections share no state, no session has to be
 * evicted, and all sessions of a connection end with it.
 *
 * <p><b>A fetch does not block later requests.</b> A fetch that waits for records is answered as soon as another
 * request arrives on its connection: responses are sent in order, so that request would have to wait too. A follower's
 * pipelined fetch ({@link io.tidemark.broker.fetch.PipelineFields}) has the same effect, so such fetches do not queue up.
 *
 * <p><b>Threads.</b> A session is owned by its connection's shard, and its shares by the shards of their partitions.
 * They communicate by tasks.
 */
@NullMarked
package io.tidemark.broker.fetch;

import org.jspecify.annotations.NullMarked;
