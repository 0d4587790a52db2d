package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.broker.mirror.verify.ComparedLog.LogEnds;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.SourceTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Reads the offsets and sizes of topics from their leaders at the source. Blocks. */
final class SourceLogs {
    private final SourceAdmin source;
    private final List<MetadataResponseTopic> topics;

    /** The numbers of the partitions, by leader and topic. */
    private final Map<Integer, Map<String, List<Integer>>> led = new TreeMap<>();
    private final Map<TopicPartition, Long> sizes = new HashMap<>();

    SourceLogs(SourceAdmin source, List<MetadataResponseTopic> topics) {
        this.source = source;
        this.topics = topics;
        for (MetadataResponseTopic topic : topics) {
            for (MetadataResponsePartition each : topic.partitions()) {
                if (each.leaderId() < 0)
                    throw new SyncFailure(
                            topic.name() + "-" + each.partitionIndex() + " has no leader at the source.");
                led.computeIfAbsent(each.leaderId(), _ -> new TreeMap<>())
                        .computeIfAbsent(topic.name(), _ -> new ArrayList<>()).add(each.partitionIndex());
            }
        }
    }

    /** Returns all offsets or throws, with the sizes if those have been read. */
    List<SourceTopic> describe() {
        Map<TopicPartition, Long> starts = offsets(ListOffsetsRequest.EARLIEST_TIMESTAMP,
                IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> stable = lastStableOffsets();
        Map<TopicPartition, Long> ends = highWatermarks();
        return topics.stream().map(topic -> {
            SourceTopic.Builder described = SourceTopic.newBuilder().setName(topic.name())
                    .addAllLogStartOffsets(values(topic, starts))
                    .addAllLastStableOffsets(values(topic, stable))
                    .addAllHighWatermarks(values(topic, ends));
            if (!topic.topicId().equals(Uuid.ZERO_UUID))
                described.setId(UuidValues.of(topic.topicId()));
            if (partitions(topic).allMatch(sizes::containsKey))
                described.setBytes(values(topic, sizes).stream().mapToLong(Long::longValue).sum());
            return described.build();
        }).toList();
    }

    LogEnds ends(TopicPartition partition) {
        return new LogEnds(
                value(partition,
                        offsets(ListOffsetsRequest.EARLIEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED)),
                value(partition, lastStableOffsets()), value(partition, highWatermarks()));
    }

    Map<TopicPartition, Long> highWatermarks() {
        return offsets(ListOffsetsRequest.LATEST_TIMESTAMP, IsolationLevel.READ_UNCOMMITTED);
    }

    Map<TopicPartition, Long> lastStableOffsets() {
        return offsets(ListOffsetsRequest.LATEST_TIMESTAMP, IsolationLevel.READ_COMMITTED);
    }

    private static Stream<TopicPartition> partitions(MetadataResponseTopic topic) {
        // A topic with an error is listed without partitions, and must not pass as empty.
        return IntStream.range(0, Math.max(1, topic.partitions().size()))
                .mapToObj(i -> new TopicPartition(topic.name(), i));
    }

    private static List<Long> values(MetadataResponseTopic topic, Map<TopicPartition, Long> found) {
        return partitions(topic).map(each -> value(each, found)).toList();
    }

    private static long value(TopicPartition partition, Map<TopicPartition, Long> found) {
        return Optional.ofNullable(found.get(partition)).filter(value -> value >= 0).orElseThrow(
                () -> new SyncFailure("The source has not returned the offsets of " + partition + "."));
    }

    private Map<TopicPartition, Long> offsets(long timestamp, IsolationLevel isolation) {
        List<CompletableFuture<ListOffsetsResponseData>> responses = new ArrayList<>();
        led.forEach((leader, ofLeader) -> {
            ListOffsetsRequestData request = new ListOffsetsRequestData()
                    .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID).setIsolationLevel(isolation.id());
            ofLeader.forEach((name, numbers) -> request.topics()
                    .add(new ListOffsetsTopic().setName(name).setPartitions(
                            numbers.stream().map(i -> new ListOffsetsPartition().setPartitionIndex(i)
                                    .setTimestamp(timestamp)).toList())));
            responses.add(source.broker(leader).send(request, ListOffsetsResponseData.class::cast));
        });
        Map<TopicPartition, Long> offsets = new HashMap<>();
        responses.stream().flatMap(each -> source.await(each).topics().stream()).forEach(topic -> {
            for (ListOffsetsPartitionResponse each : topic.partitions()) {
                TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
                SyncFailure.requireSuccess(each.errorCode(), "offsets of " + partition, "Describe");
                offsets.put(partition, each.offset());
            }
        });
        return offsets;
    }

    /** Reads the sizes on the leaders' disks, which do not include remote storage. */
    void readSizes() {
        led.forEach((leader, ofLeader) -> {
            DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
            ofLeader.forEach((name, numbers) -> request.topics()
                    .add(new DescribableLogDirTopic().setTopic(name).setPartitions(numbers)));
            DescribeLogDirsResponseData response = source.broker(leader).call(request,
                    DescribeLogDirsResponseData.class);
            SyncFailure.requireSuccess(response.errorCode(), "sizes", "Describe");
            response.results().stream().flatMap(each -> each.topics().stream())
                    .forEach(topic -> topic.partitions().forEach(
                            each -> sizes.merge(new TopicPartition(topic.name(), each.partitionIndex()),
                                    each.partitionSize(), Math::max)));
        });
    }
}
