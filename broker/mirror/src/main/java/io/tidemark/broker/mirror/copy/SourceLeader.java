package io.tidemark.broker.mirror.copy;

import io.tidemark.broker.mirror.client.SourceAddress;
import org.apache.kafka.common.Uuid;

/**
 * The leader of a partition at the source.
 *
 * @param epoch its leader epoch; -1 if the source does not tell it
 * @param topicId zero if the source does not tell it
 * @param askedMs when the request that has named it was sent, by the monotonic clock
 */
record SourceLeader(SourceAddress address, int epoch, Uuid topicId, long askedMs) {}
