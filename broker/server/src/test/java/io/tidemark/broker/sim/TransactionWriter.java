package io.tidemark.broker.sim;

import io.tidemark.replication.log.Batches;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** The writes of one transaction: some batches to each of some partitions, and the offset of a group. */
final class TransactionWriter {
    /**
     * The producer of the transaction.
     *
     * @param brokersAddPartitions whether brokers add partitions to transactions, and not the producer (KIP-890)
     * @param sequences the next sequence number of each partition
     */
    record Producer(String transactionalId, long id, short epoch, boolean brokersAddPartitions,
            Map<SimulatedPartition, Integer> sequences) {}

    /** Errors after which the transaction can only be aborted. */
    private static final Set<Errors> FATAL = Set.of(Errors.TRANSACTION_ABORTABLE, Errors.INVALID_TXN_STATE,
            Errors.INVALID_PRODUCER_EPOCH, Errors.PRODUCER_FENCED, Errors.INVALID_PRODUCER_ID_MAPPING);

    private static final int MAX_REQUESTS = 3;
    private static final int MAX_BEHIND = 4;

    private final ClusterWorld world;
    private final TransactionalClients all;
    private final ClientCalls calls;
    private final SeededRandomness random;
    private final Producer producer;
    private final ClientTransaction transaction;
    private final Consumer<Boolean> done;
    private int remaining;
    private boolean isBroken;

    /**
     * @param done is called once, with whether everything was written; if not, the transaction can only be aborted
     */
    TransactionWriter(ClusterWorld world, TransactionalClients all, ClientCalls calls,
            SeededRandomness random, Producer producer, ClientTransaction transaction,
            Consumer<Boolean> done) {
        this.world = world;
        this.all = all;
        this.calls = calls;
        this.random = random;
        this.producer = producer;
        this.transaction = transaction;
        this.done = done;
    }

    void begin() {
        List<SimulatedPartition> open = new ArrayList<>(all.partitions(TransactionalClients.DATA));
        int count = 1 + random.nextInt(open.size());
        boolean hasOffset = random.oneIn(2);
        remaining = count + (hasOffset ? 1 : 0);
        for (int i = 0; i < count; i++)
            add(open.remove(/* index */ random.nextInt(open.size())));
        if (hasOffset)
            addOffsets();
    }

    /** Abandons the writes that are not complete. */
    void end() {
        calls.end();
    }

    private void oneIsDone() {
        if (--remaining == 0)
            done.accept(!isBroken);
    }

    /**
     * Checks the result of a request.
     *
     * @return whether it succeeded; otherwise the transaction can only be aborted
     */
    private boolean succeeded(Errors error, String what) {
        if (error == Errors.NONE)
            return true;
        if (!FATAL.contains(error))
            throw new AssertionError(transaction + ": " + what + " is answered by " + error);
        isBroken = true;
        oneIsDone();
        return false;
    }

    private static boolean isRetriable(Errors error) {
        return switch (error) {
            case CONCURRENT_TRANSACTIONS, COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR, NOT_LEADER_OR_FOLLOWER, NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND, REQUEST_TIMED_OUT, UNKNOWN_TOPIC_OR_PARTITION,
                    KAFKA_STORAGE_ERROR ->
                true;
            default -> false;
        };
    }

    // ---- records

    private void add(SimulatedPartition partition) {
        int requests = 1 + random.nextInt(MAX_REQUESTS);
        if (producer.brokersAddPartitions()) {
            write(partition, requests);
            return;
        }
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(producer.transactionalId())
                .setV3AndBelowProducerId(producer.id()).setV3AndBelowProducerEpoch(producer.epoch());
        request.v3AndBelowTopics().add(new AddPartitionsToTxnTopic().setName(partition.id().topic())
                .setPartitions(List.of(partition.id().partition())));
        calls.<AddPartitionsToTxnResponseData>send(all.coordinatorOf(producer.transactionalId()), 3,
                () -> request, response -> isRetriable(error(response)), response -> {
                    if (succeeded(error(response), "AddPartitionsToTxn"))
                        write(partition, requests);
                });
    }

    private static Errors error(AddPartitionsToTxnResponseData response) {
        return Errors.forCode(response.resultsByTopicV3AndBelow().iterator().next().resultsByPartition()
                .iterator().next().partitionErrorCode());
    }

    /** Sends the next batch, or several that are pipelined: none may overtake an earlier one that is retried. */
    private void write(SimulatedPartition partition, int requests) {
        if (requests == 0 || isBroken) {
            oneIsDone();
            return;
        }
        int first = producer.sequences().getOrDefault(partition, 0);
        List<List<Integer>> batches = new ArrayList<>();
        List<Integer> values = new ArrayList<>();
        for (int i = random.oneIn(3) ? 1 + random.nextInt(MAX_BEHIND) : 1; i > 0; i--) {
            List<Integer> batch = new ArrayList<>();
            for (int records = 1 + random.nextInt(3); records > 0; records--)
                batch.add(world.nextValue());
            batches.add(batch);
            values.addAll(batch);
        }
        transaction.sent(values);
        calls.<ProduceResponseData>send(partition, producer.brokersAddPartitions() ? 12 : 11,
                () -> request(partition, first, batches),
                response -> isRetriable(error(response))
                        || (error(response) == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && !calls.isFromLeader()),
                response -> {
                    if (!succeeded(error(response), "Produce to " + partition + " at " + first))
                        return;
                    producer.sequences().put(partition, first + values.size());
                    transaction.acknowledged(partition, values);
                    write(partition, requests - 1);
                });
    }

    /** Creates a request with all batches for the partition, which is equivalent to several pipelined requests. */
    private ApiMessage request(SimulatedPartition partition, int first, List<List<Integer>> batches) {
        List<PartitionProduceData> writes = new ArrayList<>();
        int sequence = first;
        for (List<Integer> values : batches) {
            byte[][] bytes = values.stream().map(each -> ByteBuffer.allocate(4).putInt(0, each).array())
                    .toArray(byte[][]::new);
            writes.add(new PartitionProduceData().setIndex(partition.id().partition())
                    .setRecords(MemoryRecords.readableRecords(Batches.transactional(producer.id(),
                            producer.epoch(), sequence, world.scheduler.clock().wallMs(), bytes))));
            sequence += values.size();
        }
        ProduceRequestData request = new ProduceRequestData().setTransactionalId(producer.transactionalId())
                .setAcks((short) -1).setTimeoutMs(400);
        request.topicData()
                .add(new TopicProduceData().setName(partition.id().topic()).setPartitionData(writes));
        return request;
    }

    /** Returns the error of the first batch that was not appended. */
    private static Errors error(ProduceResponseData response) {
        return response.responses().iterator().next().partitionResponses().stream()
                .map(each -> Errors.forCode(each.errorCode()))
                .filter(each -> each != Errors.NONE && each != Errors.DUPLICATE_SEQUENCE_NUMBER).findFirst()
                .orElse(Errors.NONE);
    }

    // ---- a group's offset

    private void addOffsets() {
        if (producer.brokersAddPartitions()) {
            commitOffset();
            return;
        }
        AddOffsetsToTxnRequestData request = new AddOffsetsToTxnRequestData()
                .setTransactionalId(producer.transactionalId()).setProducerId(producer.id())
                .setProducerEpoch(producer.epoch())
                .setGroupId(TransactionalClients.groupOf(producer.transactionalId()));
        calls.<AddOffsetsToTxnResponseData>send(all.coordinatorOf(producer.transactionalId()), 3,
                () -> request, response -> isRetriable(Errors.forCode(response.errorCode())), response -> {
                    if (succeeded(Errors.forCode(response.errorCode()), "AddOffsetsToTxn"))
                        commitOffset();
                });
    }

    private void commitOffset() {
        long offset = world.nextValue();
        String group = TransactionalClients.groupOf(producer.transactionalId());
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                .setTransactionalId(producer.transactionalId()).setGroupId(group)
                .setProducerId(producer.id()).setProducerEpoch(producer.epoch())
                .setTopics(List.of(new TxnOffsetCommitRequestTopic().setName(TransactionalClients.DATA)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setPartitionIndex(0)
                                .setCommittedOffset(offset).setCommittedMetadata("")))));
        calls.<TxnOffsetCommitResponseData>send(all.partitionOf(Topic.GROUP_METADATA_TOPIC_NAME, group),
                producer.brokersAddPartitions() ? 5 : 4, () -> request,
                response -> isRetriable(error(response)),
                response -> {
                    if (!succeeded(error(response), "TxnOffsetCommit"))
                        return;
                    transaction.committedOffset(offset);
                    oneIsDone();
                });
    }

    private static Errors error(TxnOffsetCommitResponseData response) {
        return Errors.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
    }
}
