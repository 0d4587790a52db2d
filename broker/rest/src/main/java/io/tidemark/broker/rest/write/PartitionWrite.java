package io.tidemark.broker.rest.write;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.broker.peer.ProducerSession;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.call.RestMetrics;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.common.config.key.MemoryKeys;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.request.ProduceResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * The records of a request for one partition. They are sent a batch at a time, and none after one has failed, so what is
 * written is always a prefix of them. Filled by a worker, and then owned by the event loop.
 */
final class PartitionWrite {
    /** Just below the default of {@code max.message.bytes}. A topic that takes less gets smaller batches. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final Gateway gateway;
    private final WriteRequests requests;
    private final TopicIdPartition to;
    /** Null if the request has no idempotency key. */
    private final @Nullable RequestDigest digest;
    private final List<OutgoingRecord> records = new ArrayList<>();
    private final List<Integer> indexesInRequest = new ArrayList<>();
    /** The records before {@code done} have their results, and those from there up to {@code sent} are in flight. */
    private int done;
    private int sent;
    private int writtenBatches;
    private int maxBatchRecords = Integer.MAX_VALUE;

    PartitionWrite(Gateway gateway, WriteRequests requests, TopicIdPartition to,
            @Nullable RequestDigest digest) {
        this.gateway = gateway;
        this.requests = requests;
        this.to = to;
        this.digest = digest;
    }

    void add(OutgoingRecord record, int indexInRequest) {
        records.add(record);
        indexesInRequest.add(indexInRequest);
    }

    /** Gives each record its result. */
    CompletableFuture<Void> write() {
        return send(digest == null ? gateway.producers().take(to) : producerOf(digest));
    }

    private ProducerSession producerOf(RequestDigest request) {
        return request.producer(indexesInRequest.subList(done, records.size()));
    }

    private CompletableFuture<Void> send(ProducerSession producer) {
        if (done < records.size() && !requests.isLate())
            return requests.write(to, producer, nextBatch())
                    .thenCompose(outcome -> onOutcome(producer, outcome));
        if (digest == null)
            gateway.producers().giveBack(to, producer);
        if (done < records.size())
            fail(RestError.unavailable("It was not sent, since the earlier records took too long."));
        return completedFuture(null);
    }

    private List<SimpleRecord> nextBatch() {
        int bytes = RecordBatch.HEADER_BYTES + records.get(done).maxBytes;
        for (sent = done + 1; sent < records.size() && sent - done < maxBatchRecords
                && bytes + records.get(sent).maxBytes <= MAX_BATCH_BYTES; sent++)
            bytes += records.get(sent).maxBytes;
        return records.subList(done, sent).stream().map(OutgoingRecord::toSimpleRecord).toList();
    }

    private CompletableFuture<Void> onOutcome(ProducerSession producer, WriteOutcome outcome) {
        Errors error = outcome.error();
        if (error == Errors.NONE) {
            written(outcome);
            // A log has the offsets of only a few batches of a producer, and a repeat needs those of all.
            return send(digest != null && writtenBatches % ProducerState.RETAINED_BATCHES == 0
                    ? producerOf(digest) : producer);
        }
        if (!outcome.isRefused()) {
            inDoubt(errorOf(outcome));
            return completedFuture(null);
        }
        // The log has lost batches of the producer, as in an unclean election.
        if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && digest == null)
            return send(gateway.producers().create());
        if ((error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE) && sent - done > 1)
            maxBatchRecords = (sent - done) / 2;
        else
            refused(outcome);
        return send(producer);
    }

    /**
     * The time is that of the append if the topic uses it. For a duplicate, it is the greatest timestamp of the stored
     * batch. If the sender has set that, the records keep their own timestamps.
     */
    private void written(WriteOutcome outcome) {
        List<OutgoingRecord> batch = records.subList(done, sent);
        long timeMs = outcome.logAppendTimeMs();
        boolean hasOtherTime = timeMs >= 0
                && timeMs != batch.stream().mapToLong(each -> each.timestampMs).max().orElseThrow();
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).offset = outcome.baseOffset() + i;
            if (hasOtherTime)
                batch.get(i).timestampMs = timeMs;
        }
        done = sent;
        writtenBatches++;
    }

    /** The producer is not used again: its next batch could pass for a duplicate of this one. */
    private void inDoubt(RestError last) {
        RestError error = last.isInDoubt() ? last
                : RestError.inDoubt("An attempt may have stored it. " + last.message());
        for (; done < sent; done++)
            records.get(done).error = error;
        fail(RestError.unavailable("It was not sent, since an earlier record has failed."));
    }

    private void refused(WriteOutcome outcome) {
        int first = done;
        if (Objects.equals(ProduceResult.NO_ROOM_FOR_KEY.message(), outcome.message()))
            gateway.metrics().count(RestMetrics.RecordEvent.KEY_REFUSED, records.size() - first);
        Map<Integer, String> culprits = outcome.refusals();
        fail(culprits.isEmpty() ? errorOf(outcome)
                : RestError.of(outcome.error(), culprits.get(Collections.min(culprits.keySet())))
                        .at("Another record for the same partition was refused"));
        culprits.forEach(
                (index, why) -> records.get(first + index).error = RestError.of(outcome.error(), why));
    }

    private RestError errorOf(WriteOutcome outcome) {
        if (gateway.leaders().apply(to).isEmpty())
            return new RestError(404, TopicRoute.UNKNOWN_TOPIC, "The topic " + to.topic() + " was deleted.");
        Errors error = outcome.error();
        if (error == Errors.NETWORK_EXCEPTION)
            return requests.failure(to.partition());
        if (error == Errors.LEADER_NOT_AVAILABLE)
            return RestError.unavailable("The partition " + to.topicPartition() + " has no leader.");
        if (error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER && digest != null)
            return new RestError(409, 409,
                    "An earlier request with this idempotency key has stored some or all"
                            + " of these records, but their offsets are not known.");
        String message = String.valueOf(outcome.message());
        boolean lacksRoom = error == Errors.KAFKA_STORAGE_ERROR ? outcome.isRefused()
                : error == Errors.POLICY_VIOLATION
                        && message.contains(MemoryKeys.MEMORY_BUDGET_PRODUCERS_BYTES.name());
        return lacksRoom ? RestError.unavailable(message) : RestError.of(error, outcome.message());
    }

    /** Fails all records that have no result. */
    private void fail(RestError error) {
        for (; done < records.size(); done++)
            records.get(done).error = error;
    }
}
