package io.tidemark.broker.transaction.api;

import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.transactional.TransactionEnd;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A coordinator with one transactional id, whose producer has epoch 0. It responds as Kafka does. */
public final class TestTransactionCoordinator implements Peers {
    public static final String ID = "tx";
    public static final long PRODUCER = 5;

    /** The markers for groups' offsets, by partition. */
    public final Map<Integer, TransactionEnd> offsetsEnded = new ConcurrentHashMap<>();

    public volatile boolean isEnding;
    private final Set<TopicPartition> partitions = ConcurrentHashMap.newKeySet();

    public void add(String topic, int partition) {
        partitions.add(new TopicPartition(topic, partition));
    }

    public boolean hasPartitions() {
        return !partitions.isEmpty();
    }

    @Override
    public void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback) {
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        for (AddPartitionsToTxnTransaction each : ((AddPartitionsToTxnRequestData) request).transactions())
            response.resultsByTransaction().add(result(each));
        callback.accept(response);
    }

    private AddPartitionsToTxnResult result(AddPartitionsToTxnTransaction transaction) {
        AddPartitionsToTxnResult result = new AddPartitionsToTxnResult()
                .setTransactionalId(transaction.transactionalId());
        transaction.topics().forEach(topic -> {
            AddPartitionsToTxnTopicResult topicResult = new AddPartitionsToTxnTopicResult()
                    .setName(topic.name());
            result.topicResults().add(topicResult);
            for (int each : topic.partitions())
                topicResult.resultsByPartition()
                        .add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(each)
                                .setPartitionErrorCode(
                                        check(transaction, new TopicPartition(topic.name(), each)).code()));
        });
        return result;
    }

    private Errors check(AddPartitionsToTxnTransaction transaction, TopicPartition partition) {
        if (!transaction.transactionalId().equals(ID) || transaction.producerId() != PRODUCER)
            return Errors.INVALID_PRODUCER_ID_MAPPING;
        if (transaction.producerEpoch() != 0)
            return Errors.PRODUCER_FENCED;
        if (isEnding)
            return Errors.CONCURRENT_TRANSACTIONS;
        if (!transaction.verifyOnly())
            partitions.add(partition);
        return partitions.contains(partition) ? Errors.NONE : Errors.TRANSACTION_ABORTABLE;
    }

    void endOffsets(int partition, TransactionEnd end, Consumer<Errors> outcome) {
        offsetsEnded.put(partition, end);
        outcome.accept(Errors.NONE);
    }
}
