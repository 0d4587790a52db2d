package io.tidemark.broker.audit;

import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.produce.AppendCondition;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditPosition;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.AuditImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AuditEventsQueued;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.call.AuditReport;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * Copies the events that wait in the metadata to their partition, each exactly once, while this broker leads it.
 *
 * <p>The partition itself says how far that has come: each record has its event's position. A batch is appended only
 * if the log still ends where this writer has seen the last position ({@link AppendCondition}). So a late batch of a
 * former leader, or of an attempt that has timed out, is either seen by the next attempt or refused. The metadata drops
 * events only after they are committed in the partition. Owned by the metadata's shard.
 */
final class MetadataTrail {
    /** This broker's leadership of the partition. */
    private record Term(TopicIdPartition partition, int leaderEpoch) {}

    /** The end of the committed records in a term, with the position of their last event. */
    private record Tail(Term term, long offset, AuditPosition last) {}

    private record Batch(List<SimpleRecord> records, AuditPosition last) {}

    private final TrailContext context;
    private final TrailEndReader reader;
    private final BrokerClient client;
    private final BiConsumer<AuditReport, Runnable> controller;
    private @Nullable Tail tail;
    private boolean isBusy;
    private boolean isConfirming;

    /** @param controller gets the progress, and then runs the task on any thread */
    MetadataTrail(TrailContext context, TrailEndReader reader, BrokerClient client,
            BiConsumer<AuditReport, Runnable> controller) {
        this.context = context;
        this.reader = reader;
        this.client = client;
        this.controller = controller;
    }

    /** Takes the next step, unless one is under way or there is nothing to do. */
    void poll() {
        if (isBusy)
            return;
        Term term = term().orElse(null);
        if (term == null)
            return;
        Tail known = tail;
        if (known == null || !known.term().equals(term)) {
            load(term);
            return;
        }
        confirm(known.last());
        Batch batch = next(context.image(), known.last());
        if (!batch.records().isEmpty())
            append(known, batch);
    }

    private Optional<Term> term() {
        return context.partition(AuditTopic.METADATA_PARTITION).flatMap(id -> Optional
                .ofNullable(context.image().topics().partition(id.topicId(), id.partition()))
                .filter(each -> each.leader() == context.nodeId())
                .map(each -> new Term(id, each.leaderEpoch())));
    }

    private void load(Term term) {
        isBusy = true;
        AuditPosition beforeQueue = beforeQueue(context.image().audit());
        reader.read(term.partition(), term.leaderEpoch(),
                end -> proceed(new Tail(term, end.offset(), end.last().orElse(beforeQueue))), this::failed);
    }

    /** Events that retention has removed are not lost. */
    private static AuditPosition beforeQueue(AuditImage audit) {
        return new AuditPosition(0,
                (audit.queued().isEmpty() ? audit.nextSequence()
                        : audit.queued().getFirst().getFirstSequence()) - 1);
    }

    /** Returns the next events after a position, with a report for each gap in their sequences. */
    private Batch next(ClusterImage image, AuditPosition written) {
        long nowMs = context.clock().wallMs();
        List<SimpleRecord> records = new ArrayList<>();
        AuditPosition last = written;
        long bytes = 0;
        for (AuditEventsQueued each : image.audit().queued()) {
            if (!AuditImage.last(each).isAfter(written))
                continue;
            if (bytes >= TrailRecords.BATCH_BYTES)
                return new Batch(records, last);
            addLoss(image, last, each.getFirstSequence(), records);
            long sequence = each.getFirstSequence();
            for (String line : AuditImage.unpack(each)) {
                byte[] event = line.getBytes(StandardCharsets.UTF_8);
                last = new AuditPosition(each.getEpoch(), sequence++);
                records.add(TrailRecords.of(nowMs, event, last));
                bytes += event.length;
            }
        }
        return new Batch(records, addLoss(image, last, image.audit().nextSequence(), records));
    }

    /** Reports the events between a position and a sequence, if there are any, and returns the last one's position. */
    private AuditPosition addLoss(ClusterImage image, AuditPosition last, long nextSequence,
            List<SimpleRecord> records) {
        long count = nextSequence - 1 - last.sequence();
        if (count <= 0)
            return last;
        AuditPosition end = new AuditPosition(last.epoch(), nextSequence - 1);
        AuditEntry loss = AuditEntry.loss(AuditResource.CLUSTER, count, Result.FAILURE,
                "Changes of the metadata"
                        + " are missing: the audit topic was deleted, has lost records, or took no writes for too long.");
        long nowMs = context.clock().wallMs();
        records.add(TrailRecords.of(nowMs, AuditJson.write(new AuditEvent(end + "-lost", image.clusterId(),
                context.nodeId(), Instant.ofEpochMilli(nowMs), loss)), end));
        return end;
    }

    private void append(Tail at, Batch batch) {
        isBusy = true;
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE,
                batch.records().toArray(SimpleRecord[]::new));
        new AppendCondition(at.term().leaderEpoch(), at.offset()).writeTo(records.buffer());
        client.write(at.term().partition(), records, outcome -> {
            if (outcome.error() != Errors.NONE) {
                failed(outcome.why());
                return;
            }
            context.onWritten(AuditTopic.METADATA_PARTITION, batch.records().size());
            proceed(new Tail(at.term(), at.offset() + batch.records().size(), batch.last()));
        });
    }

    private void proceed(Tail newest) {
        tail = newest;
        isBusy = false;
        poll();
    }

    /** The batch may be in the log, so the next attempt reads its end again. */
    private void failed(String why) {
        tail = null;
        context.onFailure(AuditTopic.METADATA_PARTITION, why, () -> isBusy = false);
    }

    /** Each confirmation is an entry of the metadata log, so there is at most one in a second. */
    private void confirm(AuditPosition written) {
        List<AuditEventsQueued> queued = context.image().audit().queued();
        if (isConfirming || queued.isEmpty() || AuditImage.last(queued.getFirst()).isAfter(written))
            return;
        isConfirming = true;
        Shard shard = context.shard();
        controller.accept(
                AuditReport.newBuilder().setWritten(
                        AuditReport.Written.newBuilder().setEpoch(written.epoch())
                                .setSequence(written.sequence()))
                        .build(),
                () -> shard.dispatch(() -> shard.schedule(TrailContext.RETRY_MS, () -> isConfirming = false),
                        () -> {}));
    }
}
