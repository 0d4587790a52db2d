package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Finds the open transactions at the source that no coordinator will end (KIP-664). Blocks. */
record HangingTransactions(SourceAdmin source, SyncFindings findings, long wallMs) {
    /** Kafka's default {@code transaction.max.timeout.ms}; it decides where the coordinators cannot be asked. */
    private static final long MAX_AGE_MS = TimeUnit.MINUTES.toMillis(15);

    private static final String UNUSED_ID = "tidemark-mirror-probe";

    private record PartitionProducer(TopicPartition partition, long producerId) {}

    private record OpenAtSource(PartitionProducer producer, long firstOffset, long lastTimestampMs) {}

    /** A transaction is reported only if it was open before and after the coordinators were asked. */
    void find(List<MetadataResponseTopic> topics) {
        SourceLogs logs = new SourceLogs(source, topics);
        Map<TopicPartition, Long> stable = logs.lastStableOffsets();
        Map<TopicPartition, Long> ends = logs.highWatermarks();
        Predicate<TopicPartition> isUnstable = each -> stable.getOrDefault(each, 0L) < ends.getOrDefault(each,
                0L);
        List<OpenAtSource> open = open(topics, isUnstable);
        if (open.isEmpty())
            return;
        boolean isCertain = showsAllTransactions();
        Set<PartitionProducer> coordinated = coordinated(open);
        open.removeIf(each -> coordinated.contains(each.producer())
                || (!isCertain && wallMs - each.lastTimestampMs() <= MAX_AGE_MS));
        if (!open.isEmpty())
            open.retainAll(new HashSet<>(open(topics, isUnstable)));
        open.forEach(each -> report(each, isCertain));
    }

    private void report(OpenAtSource hanging, boolean isCertain) {
        TopicPartition partition = hanging.producer().partition();
        findings.block("transaction", partition.topic(),
                ("The transaction at offset %d of partition %d %s. If it hangs, it stays open when the"
                        + " clients stop: at the source, run kafka-transactions abort --topic %s --partition %d --start-offset %d")
                        .formatted(hanging.firstOffset(), partition.partition(),
                                isCertain ? "is unknown to the source's coordinators"
                                        : "has had no record for over 15 minutes, by their timestamps",
                                partition.topic(), partition.partition(), hanging.firstOffset()));
    }

    private List<OpenAtSource> open(List<MetadataResponseTopic> topics, Predicate<TopicPartition> isWanted) {
        Map<Integer, Map<String, List<Integer>>> led = new TreeMap<>();
        for (MetadataResponseTopic topic : topics)
            for (MetadataResponsePartition each : topic.partitions()) {
                if (isWanted.test(new TopicPartition(topic.name(), each.partitionIndex())))
                    led.computeIfAbsent(each.leaderId(), _ -> new TreeMap<>())
                            .computeIfAbsent(topic.name(), _ -> new ArrayList<>()).add(each.partitionIndex());
            }
        List<OpenAtSource> open = new ArrayList<>();
        led.forEach((leader, ofLeader) -> {
            DescribeProducersRequestData request = new DescribeProducersRequestData();
            ofLeader.forEach((name, numbers) -> request.topics()
                    .add(new TopicRequest().setName(name).setPartitionIndexes(numbers)));
            source.broker(leader).call(request, DescribeProducersResponseData.class).topics()
                    .forEach(topic -> addOpen(topic, open));
        });
        return open;
    }

    private static void addOpen(DescribeProducersResponseData.TopicResponse topic, List<OpenAtSource> open) {
        for (var each : topic.partitions()) {
            TopicPartition partition = new TopicPartition(topic.name(), each.partitionIndex());
            SyncFailure.requireSuccess(each.errorCode(), "open transactions in " + partition, "Describe");
            each.activeProducers().stream().filter(producer -> producer.currentTxnStartOffset() >= 0)
                    .forEach(producer -> open
                            .add(new OpenAtSource(new PartitionProducer(partition, producer.producerId()),
                                    producer.currentTxnStartOffset(), producer.lastTimestamp())));
        }
    }

    /** A source silently leaves out the transactional ids that the mirror may not describe. */
    private boolean showsAllTransactions() {
        SourceAdmin.Broker broker = source.anyBroker();
        return broker.supports(ApiKeys.DESCRIBE_TRANSACTIONS) && describe(broker, List.of(UNUSED_ID)).stream()
                .noneMatch(each -> each.errorCode() == Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code());
    }

    /** Returns the partitions that are in a coordinator's transaction of one of these producers. */
    private Set<PartitionProducer> coordinated(List<OpenAtSource> open) {
        ListTransactionsRequestData request = new ListTransactionsRequestData()
                .setProducerIdFilters(
                        open.stream().map(each -> each.producer().producerId()).distinct().toList());
        Set<PartitionProducer> coordinated = new HashSet<>();
        for (int id : source.brokerIds()) {
            SourceAdmin.Broker broker = source.broker(id);
            for (var each : describe(broker, broker.listTransactionalIds(request))) {
                SyncFailure.requireSuccess(each.errorCode(), "transactions", "Describe");
                each.topics().forEach(topic -> topic.partitions().forEach(number -> coordinated
                        .add(new PartitionProducer(new TopicPartition(topic.topic(), number),
                                each.producerId()))));
            }
        }
        return coordinated;
    }

    private static List<DescribeTransactionsResponseData.TransactionState> describe(SourceAdmin.Broker broker,
            List<String> ids) {
        return ids.isEmpty() ? List.of()
                : broker.call(new DescribeTransactionsRequestData().setTransactionalIds(ids),
                        DescribeTransactionsResponseData.class).transactionStates();
    }
}
