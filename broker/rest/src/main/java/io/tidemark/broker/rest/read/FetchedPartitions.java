package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.call.RestError;
import java.util.Map;
import java.util.SequencedMap;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.jspecify.annotations.Nullable;

/**
 * The result of a fetch from one leader. Nobody changes it.
 *
 * @param offsets from where each partition was fetched, in the order of the request
 * @param data of the partitions without an error; at least one
 * @param problem the temporary error of another partition
 */
record FetchedPartitions(SequencedMap<Integer, Long> offsets, Map<Integer, PartitionData> data,
        @Nullable RestError problem) {}
