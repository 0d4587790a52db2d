package io.tidemark.broker.audit;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.task.LogLimiter;
import io.tidemark.controller.call.AuditReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the audit topic, and runs its writers. A broker without {@code audit.enable} runs one only if the topic
 * exists, since it may come to lead the partition for which the metadata has events.
 */
public final class AuditService implements BrokerService {
    private static final int CREATION_MS = 1_000;
    private static final int FLUSH_MS = 2_000;
    private static final int LAST_FLUSH_MS = 500;
    private static final int WARNING_INTERVAL_MS = 600_000;
    private static final Logger LOG = LoggerFactory.getLogger(AuditService.class);

    private final BrokerContext broker;
    private final Optional<AuditRecorder> recorder;
    private final Consumer<LongConsumer> producerIds;
    private final TrailContext context;
    private final LogLimiter<Boolean> warnings;
    private volatile @Nullable TrailWriters writers;
    private volatile boolean isCreating;
    private long brokerEpoch = -1;

    /** @param producerIds passes on a new id, or a negative number, on any thread */
    public AuditService(BrokerContext broker, Optional<AuditRecorder> recorder,
            Consumer<LongConsumer> producerIds) {
        this.broker = broker;
        this.recorder = recorder;
        this.producerIds = producerIds;
        context = new TrailContext(broker.config().nodeId(), broker.metadataShard(), broker.clock(),
                broker.images());
        warnings = new LogLimiter<>(broker.clock(), WARNING_INTERVAL_MS, 1);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        recorder.ifPresent(each -> each.onDelta(delta));
        // A new topic must show too that this broker records.
        if (writers != null && isTopicDeleted(delta))
            recorder.ifPresent(each -> each.record(ofThisBroker("StartAudit")));
        if (writers == null && isServing(delta.after())
                && (recorder.isPresent() || delta.after().topics().topic(AuditTopic.NAME) != null))
            writers = start();
    }

    private static boolean isTopicDeleted(ClusterDelta delta) {
        TopicImage before = delta.before().topics().topic(AuditTopic.NAME);
        return before != null && delta.after().topics().topic(before.id()) == null;
    }

    /** Until then, the image may be one of the past. */
    private boolean isServing(ClusterImage image) {
        BrokerImage self = image.brokers().broker(context.nodeId());
        return self != null && !self.isFenced() && self.epoch() == brokerEpoch;
    }

    @Override
    public void onRegistered(long epoch) {
        brokerEpoch = epoch;
    }

    private TrailWriters start() {
        TrailWriters started = new TrailWriters(context, broker.peers(), broker.forwarding()::reportAudit);
        recorder.ifPresent(events -> {
            started.add(events, broker.config().get(SecurityKeys.AUDIT_INTERVAL_MS), producerIds);
            started.every(CREATION_MS, this::createTopic);
            events.record(ofThisBroker("StartAudit"));
        });
        return started;
    }

    /** These events show a time in which the broker ran without {@code audit.enable}. */
    private AuditEntry ofThisBroker(String action) {
        return AuditEntry.of(Kind.CHANGE, AuditActor.CLUSTER, action, AuditResource.broker(context.nodeId()));
    }

    private void createTopic() {
        if (!KnownFeatures.hasAuditTrail(context.image())) {
            warn("it needs level " + KnownFeatures.WITH_AUDIT_TRAIL
                    + " of metadata.version: upgrade all nodes, then run 'tidemark features upgrade'");
        } else if (context.image().topics().topic(AuditTopic.NAME) == null && !isCreating) {
            isCreating = true;
            broker.topics().create(List.of(definition()), null, result -> {
                isCreating = false;
                if (result.isRefused())
                    warn(result.problem());
            });
        } else if (!isCreating && context.partition(AuditTopic.PARTITIONS - 1).isEmpty()) {
            warn("a topic " + AuditTopic.NAME + " with too few partitions exists: delete it");
        }
    }

    private void warn(String why) {
        if (warnings.admit(true).isPresent())
            LOG.warn("The audit trail is not being written: {}", why);
    }

    /** Sets all configs by which the cluster's defaults could remove or refuse events. */
    private CreatableTopic definition() {
        int replicas = InternalTopics.configuredFactor(AuditTopic.NAME, broker.config())
                .orElse(TopicCreator.DEFAULT);
        return TopicCreator.topic(AuditTopic.NAME, AuditTopic.PARTITIONS, (short) replicas, Map.of(
                TopicKeys.CLEANUP_POLICY.name(), "delete",
                TopicKeys.RETENTION_MS.name(), Long.toString(Duration.ofDays(400).toMillis()),
                TopicKeys.RETENTION_BYTES.name(), Integer.toString(1 << 30),
                TopicKeys.SEGMENT_BYTES.name(), Integer.toString(64 << 20),
                TopicKeys.MAX_MESSAGE_BYTES.name(), Integer.toString(AuditTopic.MAX_BATCH_BYTES),
                TopicKeys.MESSAGE_TIMESTAMP_TYPE.name(), "LogAppendTime",
                TopicKeys.UNCLEAN_LEADER_ELECTION_ENABLE.name(), "false",
                TopicKeys.AUDIT_OPERATIONS.name(), "read"));
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(this::addTo);
    }

    private void addTo(MetricPage page) {
        page.counter("tidemark_audit_events_written_total",
                "Events that this broker has written to the audit topic.")
                .add(context.written());
        page.counter("tidemark_audit_write_failures_total", "Failed attempts to write to the audit topic.")
                .add(context.failures());
        page.gauge("tidemark_audit_metadata_backlog_bytes",
                "Size of the events that wait in the metadata. From 8 MiB on, only super users may change it.")
                .add(context.image().audit().bytes());
        page.gauge("tidemark_audit_events_queued", "Events that wait in this broker's memory.")
                .add(recorder.map(AuditRecorder::queued).orElse(0L));
        page.counter("tidemark_audit_events_lost_total", "Events for which this broker's memory had no room.")
                .add(recorder.map(AuditRecorder::lost).orElse(0L));
        page.counter("tidemark_audit_events_summarized_total",
                "Repeated refusals and failures that were only counted.")
                .add(recorder.map(AuditRecorder::summarized).orElse(0L));
    }

    /** A single broker can write only while it still leads, and only until then can a broker reach the controller. */
    @Override
    public void beforeHandover() throws InterruptedException {
        if (writers == null || recorder.isEmpty())
            return;
        recorder.get().record(ofThisBroker("StopAudit"));
        if (flush(FLUSH_MS))
            return;
        CountDownLatch reported = new CountDownLatch(1);
        broker.forwarding().reportAudit(AuditReport.newBuilder().setUnwritten(
                AuditReport.Unwritten.newBuilder().setBrokerId(context.nodeId())
                        .setCount(recorder.get().unwritten()))
                .build(),
                reported::countDown);
        if (!reported.await(FLUSH_MS, TimeUnit.MILLISECONDS))
            LOG.debug("No controller has taken the report of unwritten audit events");
    }

    @Override
    public void close() throws InterruptedException {
        TrailWriters running = writers;
        if (running == null)
            return;
        if (!flush(LAST_FLUSH_MS))
            LOG.warn("Stopping with {} audit events that the audit topic has not taken",
                    recorder.orElseThrow().unwritten());
        context.shard().dispatch(running::close, () -> {});
    }

    /** Waits until no event is queued, and returns whether that has happened in time. */
    private boolean flush(int timeoutMs) throws InterruptedException {
        TrailWriters running = writers;
        if (running == null || recorder.isEmpty())
            return true;
        CountDownLatch flushed = new CountDownLatch(1);
        context.shard().dispatch(() -> running.flush(recorder.get(), flushed::countDown), () -> {});
        return flushed.await(timeoutMs, TimeUnit.MILLISECONDS);
    }
}
