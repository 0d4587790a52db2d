package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.schedules.RepeatedSchedules.TargetCheck;
import io.tidemark.common.port.Clock;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Lifts the pause of a topic, once it has ended the {@link RepeatedSchedules}. Owned by one thread. */
final class ScheduleResumption {
    /** Longer than a failover, and than the default timeout of a transaction. */
    private static final int READ_PATIENCE_MS = 75_000;
    private static final String TRANSACTIONAL_ID_PREFIX = "tidemark-resume-";

    private final ClusterClient cluster;
    private final Clock clock;
    private final String topic;
    private final TargetCheck targetCheck;
    private @Nullable Producer<byte[], byte[]> producer;

    ScheduleResumption(ClusterClient cluster, Clock clock, String topic, TargetCheck targetCheck) {
        this.cluster = cluster;
        this.clock = clock;
        this.topic = topic;
        this.targetCheck = targetCheck;
    }

    /** Returns how many of the pending schedules their targets already had. */
    long run(boolean isPaused, boolean isDryRun) throws CommandException {
        setUnpaused(true);
        long repeated = isPaused ? endRepeated(isDryRun) : 0;
        setUnpaused(isDryRun);
        return repeated;
    }

    private long endRepeated(boolean isDryRun) throws CommandException {
        try (Consumer<byte[], byte[]> committed = consumer(IsolationLevel.READ_COMMITTED);
                Consumer<byte[], byte[]> uncommitted = consumer(IsolationLevel.READ_UNCOMMITTED)) {
            return new RepeatedSchedules(topic, new RangeReader(committed, clock, READ_PATIENCE_MS),
                    new RangeReader(uncommitted, clock, READ_PATIENCE_MS), targetCheck,
                    isDryRun ? null : this::producer,
                    RepeatedSchedules.MAX_BYTES).end();
        } catch (KafkaException e) {
            throw cluster.failure(e);
        } finally {
            if (producer != null)
                producer.close();
        }
    }

    private Consumer<byte[], byte[]> consumer(IsolationLevel isolation) throws CommandException {
        return cluster.consumer(RangeReader.settings(isolation, "earliest"), Map.of());
    }

    private Producer<byte[], byte[]> producer() throws CommandException {
        if (producer == null) {
            producer = cluster.producer(
                    Map.of(ProducerConfig.ACKS_CONFIG, "all", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true,
                            ProducerConfig.TRANSACTIONAL_ID_CONFIG, TRANSACTIONAL_ID_PREFIX + topic),
                    Map.of());
            producer.initTransactions();
        }
        return producer;
    }

    private void setUnpaused(boolean onlyValidates) throws CommandException {
        cluster.alterConfigs(new ConfigResource(ConfigResource.Type.TOPIC, topic),
                Map.of(ScheduleTopics.PAUSE, "false"), List.of(), onlyValidates);
    }
}
