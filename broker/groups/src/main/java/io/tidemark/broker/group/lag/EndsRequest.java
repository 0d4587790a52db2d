package io.tidemark.broker.group.lag;

import io.tidemark.replication.record.NextRecordSearch;
import io.tidemark.replication.record.NextRecordTime;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request for the ends of partitions. It is a fetch that wants no bytes: the response has the ends of all partitions,
 * and one batch of the first that has any, whose time is read, too. Immutable.
 */
record EndsRequest(List<Position> positions) {
    static final short VERSION = ApiKeys.FETCH.latestVersion(false);

    /** An offset of a partition. */
    record Position(TopicIdPartition partition, long offset) {}

    /** What the leader told: the ends, or where to ask instead of an offset that does not exist. */
    sealed interface Told {
        /** The ends of a partition, with the time of the record at the position if the response had it. */
        record Ends(PartitionEnds ends) implements Told {}

        /** The offset is not in the log, which has this one. */
        record OutOfRange(Position instead) implements Told {}
    }

    /** A partition in a response, which does not have its name. */
    private record Key(Uuid topicId, int partition) {}

    FetchRequestData message() {
        Map<Uuid, FetchTopic> topics = new LinkedHashMap<>();
        for (Position each : positions)
            topics.computeIfAbsent(each.partition().topicId(), id -> new FetchTopic().setTopicId(id))
                    .partitions()
                    .add(new FetchPartition().setPartition(each.partition().partition())
                            .setFetchOffset(each.offset()).setPartitionMaxBytes(1));
        return new FetchRequestData()
                // Unlike consumers, brokers need no right on the topics.
                .setReplicaState(new ReplicaState().setReplicaId(FetchRequest.DEBUGGING_CONSUMER_ID))
                .setSessionId(FetchMetadata.INVALID_SESSION_ID).setSessionEpoch(FetchMetadata.FINAL_EPOCH)
                .setMinBytes(0).setMaxWaitMs(0).setMaxBytes(1)
                .setTopics(List.copyOf(topics.values()));
    }

    /** Reads a response; partitions with errors are left out. Keeps no reference to it. */
    List<Told> read(ApiMessage response) {
        Map<Key, Position> asked = new LinkedHashMap<>();
        positions.forEach(
                each -> asked.put(new Key(each.partition().topicId(), each.partition().partition()), each));
        List<Told> told = new ArrayList<>(positions.size());
        if (response instanceof FetchResponseData data)
            data.responses().forEach(topic -> topic.partitions().forEach(partition -> {
                Position position = asked.get(new Key(topic.topicId(), partition.partitionIndex()));
                Told one = position == null ? null : read(position, partition);
                if (one != null)
                    told.add(one);
            }));
        return told;
    }

    private static @Nullable Told read(Position position, PartitionData data) {
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code() && data.logStartOffset() >= 0)
            return new Told.OutOfRange(new Position(position.partition(), data.logStartOffset()));
        if (data.errorCode() != Errors.NONE.code())
            return null;
        PartitionEnds ends = new PartitionEnds(position.partition(), data.logStartOffset(),
                data.highWatermark(), data.lastStableOffset());
        NextRecordTime time = data.records() instanceof MemoryRecords records
                ? firstRecord(records.buffer(), position.offset(), data.lastStableOffset())
                : null;
        return new Told.Ends(time == null ? ends : ends.with(List.of(time)));
    }

    /** Searches the headers of whole batches for the next record; returns null if there is none. */
    private static @Nullable NextRecordTime firstRecord(ByteBuffer batches, long offset, long upTo) {
        NextRecordSearch search = new NextRecordSearch(offset, upTo);
        RecordBatch batch = new RecordBatch();
        int at = batches.position();
        while (batches.limit() - at >= RecordBatch.HEADER_BYTES) {
            NextRecordTime found = search.add(batch.wrap(batches, at));
            if (found != null)
                return found;
            if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES || batch.sizeInBytes() > batches.limit() - at)
                break;
            at += batch.sizeInBytes();
        }
        NextRecordTime nothing = search.nothingFound();
        return nothing.to() > offset ? nothing : null;
    }
}
