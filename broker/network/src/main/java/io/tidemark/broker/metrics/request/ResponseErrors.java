package io.tidemark.broker.metrics.request;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Finds the errors in a response: those of each partition for Produce and Fetch, and the response's own for all others
 * that have one. Kafka's classes also have a method for it, which makes a map for each response.
 */
final class ResponseErrors {
    private static final short NONE = 0;

    /** Returns the error code of a response of the class; of one that has none, always {@link #NONE}. */
    private static final ClassValue<MethodHandle> CODE = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            MethodHandle found;
            try {
                found = MethodHandles.publicLookup().findVirtual(type, "errorCode",
                        MethodType.methodType(short.class));
            } catch (NoSuchMethodException | IllegalAccessException e) {
                found = MethodHandles.dropArguments(MethodHandles.constant(short.class, NONE), 0, type);
            }
            return found.asType(MethodType.methodType(short.class, ApiMessage.class));
        }
    };

    private ResponseErrors() {}

    /** Adds the errors of a response to the counts. */
    static void forEach(ApiMessage response, Map<Errors, Long> counts) {
        switch (response) {
            case ProduceResponseData produce -> {
                for (TopicProduceResponse topic : produce.responses()) {
                    List<PartitionProduceResponse> partitions = topic.partitionResponses();
                    for (int i = 0; i < partitions.size(); i++)
                        count(partitions.get(i).errorCode(), counts);
                }
            }
            case FetchResponseData fetch -> {
                count(fetch.errorCode(), counts);
                for (int t = 0; t < fetch.responses().size(); t++) {
                    FetchableTopicResponse topic = fetch.responses().get(t);
                    for (int i = 0; i < topic.partitions().size(); i++)
                        count(topic.partitions().get(i).errorCode(), counts);
                }
            }
            default -> count(code(response), counts);
        }
    }

    private static short code(ApiMessage response) {
        try {
            return (short) CODE.get(response.getClass()).invokeExact(response);
        } catch (Throwable e) {
            throw new IllegalStateException("a getter has failed", e);
        }
    }

    private static void count(short code, Map<Errors, Long> counts) {
        if (code != NONE)
            counts.merge(Errors.forCode(code), 1L, Long::sum);
    }
}
