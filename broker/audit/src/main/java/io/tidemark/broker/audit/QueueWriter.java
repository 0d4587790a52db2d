package io.tidemark.broker.audit;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.ProducerSession;
import io.tidemark.broker.peer.RetryPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Appends the events of a queue to its partition, one batch at a time. It repeats a batch as an idempotent producer for
 * as long as that may help, so a failover stores no event twice. Owned by the metadata's shard.
 */
final class QueueWriter {
    private final EventQueue queue;
    private final BrokerClient client;
    private final TrailContext context;
    private final Consumer<LongConsumer> producerIds;
    private @Nullable ProducerSession producer;
    private boolean isBusy;

    /** @param producerIds passes on a new id, or a negative number, on any thread */
    QueueWriter(EventQueue queue, BrokerClient client, TrailContext context,
            Consumer<LongConsumer> producerIds) {
        this.queue = queue;
        this.client = client;
        this.context = context;
        this.producerIds = producerIds;
    }

    /** Begins a write, unless one is under way or there is nothing to do. */
    void poll() {
        if (isBusy || queue.size() == 0)
            return;
        context.partition(queue.partition).ifPresent(partition -> {
            isBusy = true;
            if (producer == null)
                producerIds.accept(id -> context.shard().dispatch(() -> onProducerId(id), () -> {}));
            else
                write(partition, producer);
        });
    }

    private void onProducerId(long id) {
        isBusy = false;
        if (id >= 0) {
            producer = new ProducerSession(null, id, (short) 0);
            poll();
        }
    }

    private void write(TopicIdPartition partition, ProducerSession session) {
        long nowMs = context.clock().wallMs();
        List<SimpleRecord> records = queue.peek(TrailRecords.BATCH_BYTES).stream()
                .map(each -> TrailRecords.of(nowMs, each)).toList();
        if (records.isEmpty()) {
            isBusy = false;
            return;
        }
        client.write(partition, session, records,
                (isInDoubt, _) -> isInDoubt
                        && context.partition(queue.partition).equals(Optional.of(partition)),
                outcome -> onWritten(outcome, records.size()));
    }

    private void onWritten(BrokerClient.WriteOutcome outcome, int count) {
        if (outcome.error() == Errors.NONE) {
            queue.remove(count);
            context.onWritten(queue.partition, count);
            isBusy = false;
            poll();
            return;
        }
        if (!outcome.isRefused() || !RetryPolicy.isBeforeAppend(outcome.error()))
            producer = null;
        context.onFailure(queue.partition, outcome.why(), () -> isBusy = false);
    }
}
