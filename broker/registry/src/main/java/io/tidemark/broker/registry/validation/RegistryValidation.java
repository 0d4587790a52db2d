package io.tidemark.broker.registry.validation;

import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.SchemaValidation;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryImages;
import io.tidemark.broker.registry.validation.BatchExamination.Outcome;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates batches by this node's copy of the registry. The copy is enough to accept a schema. Before one is refused,
 * the copy must be confirmed as current, since another node may just have registered it. Safe on any thread.
 */
public final class RegistryValidation implements SchemaValidation {
    /** The most batches that wait for the pool or for the registry. */
    public static final int MAX_PENDING = 10_000;

    /** After this time no further record of a batch is examined. Well below the request timeout of producers. */
    private static final int TIMEOUT_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(RegistryValidation.class);
    /** A decoded payload can take some dozen times its size. */
    private static final int HEAP_BYTES_PER_PAYLOAD_BYTE = 128;
    private static final int MIN_PAYLOAD_LIMIT = 1 << 20;
    private static final int MAX_PAYLOAD_LIMIT = 64 << 20;

    private final RegistryImages images;
    private final ParsedSchemas schemas;
    private final Executor pool;
    private final Clock clock;
    private final int maxPayloadBytes;
    private final RecordNames names = new RecordNames();
    private final AtomicInteger pending = new AtomicInteger();

    /** @param heapBytesPerThread the node's heap divided by the pool's threads */
    public RegistryValidation(RegistryImages images, ParsedSchemas schemas, Executor pool, Clock clock,
            long heapBytesPerThread) {
        this.images = images;
        this.schemas = schemas;
        this.pool = pool;
        this.clock = clock;
        maxPayloadBytes = Math.clamp(heapBytesPerThread / HEAP_BYTES_PER_PAYLOAD_BYTE, MIN_PAYLOAD_LIMIT,
                MAX_PAYLOAD_LIMIT);
    }

    /** Returns the size of a pool with a thread for each shard, as far as the heap permits. */
    public static int threadsFor(int shards, long heapBytes) {
        return Math.clamp(heapBytes / HEAP_BYTES_PER_PAYLOAD_BYTE / MIN_PAYLOAD_LIMIT, 1, shards);
    }

    @Override
    public Inspection begin(String topic, SchemaRules rules) {
        return new BatchInspection(topic, rules);
    }

    private static Invalid refusalAfter(Throwable failure, String topic) {
        Throwable cause = RegistryException.unwrap(failure);
        if (cause instanceof RegistryException)
            return new Invalid(RETRY, "Failed to look up a schema of the batch. " + cause.getMessage());
        if (cause instanceof RejectedExecutionException)
            return new Invalid(RETRY, "Too many batches wait for schema validation.");
        LOG.error("Failed to validate the schemas of a batch for topic {}", topic, cause);
        return new Invalid(Errors.UNKNOWN_SERVER_ERROR, "Schema validation failed; see the broker's log.");
    }

    private final class BatchInspection implements Inspection {
        private final String topic;
        private final SchemaRules rules;
        private final ObservedIds keys;
        private final ObservedIds values;

        BatchInspection(String topic, SchemaRules rules) {
            this.topic = topic;
            this.rules = rules;
            keys = new ObservedIds(SubjectRule.of(topic, RecordSide.KEY, rules));
            values = new ObservedIds(SubjectRule.of(topic, RecordSide.VALUE, rules));
        }

        @Override
        public void field(Kind kind, ByteBuffer bytes, int at, long length) {
            if (kind == Kind.KEY) {
                keys.data(bytes, at, length);
            } else if (kind == Kind.VALUE) {
                values.data(bytes, at, length);
            } else {
                keys.header(kind, bytes, at, length);
                values.header(kind, bytes, at, length);
            }
        }

        @Override
        public void endRecord() {
            keys.endRecord();
            values.endRecord();
        }

        @Override
        public CompletableFuture<Optional<Invalid>> finish(ByteBuffer batch) {
            RegistryImage image = Objects.requireNonNullElse(images.current(), RegistryImage.EMPTY);
            if (!rules.decodesPayloads() && keys.arePermitted(image, names)
                    && values.arePermitted(image, names))
                return CompletableFuture.completedFuture(Optional.empty());
            CompletableFuture<Outcome> outcome = pending.incrementAndGet() > MAX_PENDING
                    ? CompletableFuture.failedFuture(new RejectedExecutionException())
                    : examineInPool(batch.duplicate(), image);
            return outcome.handle((found, failure) -> {
                pending.decrementAndGet();
                return failure == null ? found.refusal() : Optional.of(refusalAfter(failure, topic));
            });
        }

        private CompletableFuture<Outcome> examineInPool(ByteBuffer batch, RegistryImage current) {
            long deadlineMs = clock.monotonicMs() + TIMEOUT_MS;
            Function<RegistryImage, Outcome> examine = image -> examination(image, deadlineMs).examine(batch);
            return CompletableFuture.completedFuture(current).thenApplyAsync(examine, pool)
                    .thenCompose(
                            first -> first.dependsOnImage() ? images.latest().thenApplyAsync(examine, pool)
                                    : CompletableFuture.completedFuture(first));
        }

        private BatchExamination examination(RegistryImage image, long deadlineMs) {
            Map<RecordSide, FieldExamination> sides = new EnumMap<>(RecordSide.class);
            for (RecordSide side : RecordSide.values()) {
                SubjectRule rule = SubjectRule.of(topic, side, rules);
                if (rule != null)
                    sides.put(side,
                            new FieldExamination(rule, rules.decodesPayloads(), image, schemas, names));
            }
            return new BatchExamination(sides,
                    rules.decodesPayloads() ? maxPayloadBytes : SerializedField.IDENTIFYING_BYTES,
                    () -> clock.monotonicMs() > deadlineMs);
        }
    }
}
