package io.tidemark.broker.transaction.partition;

import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** An AddPartitionsToTxn request of a broker, which verifies partitions or adds them, and its response. */
record AddPartitionsToTxnCall(TransactionalProducer producer, List<TopicPartition> partitions) {
    static final short VERSION = 5;

    /** @param isAdded whether to add the partitions; otherwise they are only verified */
    AddPartitionsToTxnRequestData request(boolean isAdded) {
        AddPartitionsToTxnTopicCollection topics = new AddPartitionsToTxnTopicCollection();
        for (TopicPartition each : partitions) {
            AddPartitionsToTxnTopic topic = topics.find(each.topic());
            if (topic == null) {
                topic = new AddPartitionsToTxnTopic().setName(each.topic());
                topics.add(topic);
            }
            topic.partitions().add(each.partition());
        }
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        request.transactions().add(new AddPartitionsToTxnTransaction()
                .setTransactionalId(producer.transactionalId())
                .setProducerId(producer.id())
                .setProducerEpoch(producer.epoch())
                .setVerifyOnly(!isAdded)
                .setTopics(topics));
        return request;
    }

    /** The result of each partition; empty without a response. */
    Map<TopicPartition, Errors> read(@Nullable ApiMessage message) {
        Map<TopicPartition, Errors> results = new HashMap<>();
        if (!(message instanceof AddPartitionsToTxnResponseData response))
            return results;
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE)
            partitions.forEach(each -> results.put(each, error));
        response.resultsByTransaction().forEach(transaction -> transaction.topicResults()
                .forEach(topic -> topic.resultsByPartition()
                        .forEach(each -> results.put(new TopicPartition(topic.name(), each.partitionIndex()),
                                translate(Errors.forCode(each.partitionErrorCode()))))));
        return results;
    }

    /** This broker leads the partitions: a coordinator that does not know one of them is behind with its metadata. */
    private static Errors translate(Errors error) {
        return switch (error) {
            case UNKNOWN_TOPIC_OR_PARTITION, OPERATION_NOT_ATTEMPTED -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            default -> error;
        };
    }
}
