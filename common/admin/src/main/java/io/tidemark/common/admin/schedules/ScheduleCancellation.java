package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.utils.Utils;

/**
 * Writes the tombstone of a pending schedule, and finds out whether it came in time. A delivery begins with a tombstone of
 * its own, and the order of the log decides. So the cancellation has won if no other tombstone of the id precedes it.
 */
record ScheduleCancellation(ClusterClient cluster, Clock clock, TopicPartition partition, ByteBuffer id) {
    private static final int READ_PATIENCE_MS = 5_000;

    /** No delivery that is unfinished now has its tombstone below this offset. */
    long lastStableOffset() throws CommandException {
        return cluster.await(cluster.admin().listOffsets(Map.of(partition, OffsetSpec.latest()),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).partitionResult(partition)).offset();
    }

    /**
     * @param fromOffset below which no tombstone can belong to a delivery of the schedule
     * @param isNotDueYet decides in place of the log for a user who may not read it
     */
    CancelOutcome run(long fromOffset, BooleanSupplier isNotDueYet) throws CommandException {
        long ownOffset = writeTombstone();
        return ownOffset <= fromOffset
                || hasNoTombstone(fromOffset, ownOffset).orElseGet(isNotDueYet::getAsBoolean)
                        ? CancelOutcome.CANCELLED : CancelOutcome.UNCERTAIN;
    }

    /** A repeated tombstone does no harm. An idempotent producer would hide the right that a user lacks. */
    private long writeTombstone() throws CommandException {
        cluster.topic(partition.topic(), AclOperation.WRITE);
        try (Producer<byte[], byte[]> producer = cluster.producer(
                Map.of(ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false),
                Map.of())) {
            return producer.send(
                    new ProducerRecord<>(partition.topic(), partition.partition(), Utils.toArray(id), null))
                    .get().offset();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException cause)
                throw new CommandException(
                        "The cancellation was not acknowledged, but may have been written: "
                                + cause.getMessage(),
                        cause);
            if (e.getCause() instanceof TopicAuthorizationException cause)
                throw new CommandException("Cancelling a schedule needs Write on " + partition.topic()
                        + " and on the schedule's target", cause);
            throw cluster.failure(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            throw CommandException.interrupted(e);
        }
    }

    /** Returns nothing if the range cannot be read. */
    private Optional<Boolean> hasNoTombstone(long fromOffset, long endOffset) {
        try (Consumer<byte[], byte[]> consumer = cluster
                .consumer(RangeReader.settings(IsolationLevel.READ_UNCOMMITTED, "none"), Map.of())) {
            return Optional.of(
                    new RangeReader(consumer, clock, READ_PATIENCE_MS).allMatch(Map.of(partition, fromOffset),
                            Map.of(partition, endOffset),
                            each -> each.value() != null || each.key() == null
                                    || !id.equals(ByteBuffer.wrap(each.key()))));
        } catch (CommandException | KafkaException unreadable) {
            return Optional.empty();
        }
    }
}
