/**
 * Fetches the records of leaders on other brokers for this broker's followers. It uses Kafka's Fetch protocol with
 * sessions (KIP-227), so that the cost depends on the partitions that change and not on their total number.
 *
 * <pre>
 *   Partition --readyToFetch--> {@link io.tidemark.broker.follow.ShardFetchers} -> {@link io.tidemark.broker.follow.LeaderFetcher} of the leader --Fetch--> leader
 *   Partition &lt;----fetched----- response of the leader; appended batches are written at the end of the turn,
 *                               after which the partition is ready again
 * </pre>
 *
 * <p><b>Lanes.</b> A shard has up to three sessions with a leader ({@link io.tidemark.broker.follow.FetchLane}): for
 * followers in the ISR, for those of them that are written to heavily, and for those that copy a log or return after a
 * crash. The fetches of the last two grow with the round-trip time ({@link io.tidemark.broker.follow.FetchSizer}).
 *
 * <p><b>Plain fetches.</b> A fetcher near its leader has one Fetch in flight, which the leader answers when there are new
 * records. If a partition has a new position in the meantime (after a new assignment or a finished flush), the
 * fetcher sends a small request after it: the leader answers a pending fetch as soon as another request arrives on
 * the connection.
 *
 * <p><b>Pipelined fetches.</b> A distant one has several in flight ({@link io.tidemark.broker.follow.FetchPipeline}), and
 * the leader continues each partition after what it has sent. {@link io.tidemark.broker.follow.LeaderFetcher}
 * applies a piece only if it begins at the end of the log. A near fetcher has two in flight while its followers sync,
 * which is the default: one brings more records, and the other reports the offset that is on disk.
 *
 * <p><b>Batching.</b> A leader sends records at once. Under load they collect there while the follower commits those
 * before them, so fetches grow by themselves. A leader that also waited 2 ms for more saved no CPU time.
 *
 * <p><b>Threads.</b> Everything, including the network connection, is owned by the shard of the followers, so
 * received batches are appended on the thread that read them.
 *
 * <p><b>Failures.</b> A partition with an error is removed from the session for a while. When a connection closes,
 * its session ends too, and the next connection starts with a full fetch. Both are retried after a backoff that grows
 * up to {@code replica.fetch.backoff.ms}.
 */
@NullMarked
package io.tidemark.broker.follow;

import org.jspecify.annotations.NullMarked;
