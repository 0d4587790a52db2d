package io.tidemark.controller.audit;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditLimits;
import io.tidemark.common.audit.AuditPosition;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.AuditImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.AuditEventsQueued;
import io.tidemark.common.metadata.record.AuditEventsWritten;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.call.AuditReport;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.Refusal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes the records of a decision with their events, within the bounds of the queue in the metadata. */
public final class ChangeAudit {
    /** With so many bytes of events queued, only operators may change the metadata. About 15,000 changes fit. */
    public static final int REFUSAL_BYTES = 8 << 20;
    /** With so many, the events of further changes are only logged and counted. */
    public static final int MAX_BYTES = 16 << 20;
    /** A record ends after so much JSON, since a broker unpacks it on the thread that sends its heartbeats. */
    private static final int RECORD_BYTES = 128 << 10;
    /** What the events may take of the room that {@link BoundedBatch} leaves in an entry. */
    private static final int SPARE_BYTES = 48 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(ChangeAudit.class);

    /** The records to commit, unless there is a refusal. */
    public record Audited(List<MetadataRecord> records, Optional<Refusal> refusal) {}

    private final NodeConfig config;
    private final Clock clock;

    public ChangeAudit(NodeConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
    }

    /** The topic counts too, so that a controller which lacks the key leaves no gap while it is active. */
    private boolean isWanted(ClusterImage image) {
        return config.get(SecurityKeys.AUDIT_ENABLE) || image.topics().topic(AuditTopic.NAME) != null;
    }

    /** Returns whether changes of this image get events. */
    public boolean appliesTo(ClusterImage image) {
        return isWanted(image) && KnownFeatures.hasAuditTrail(image);
    }

    /** Returns a decision's records, followed by the events that describe them. */
    public Audited complete(ClusterImage image, List<MetadataRecord> records, ChangeOrigin origin) {
        if (!isWanted(image) || records.stream().noneMatch(each -> MetadataChanges.mayDescribe(each, origin)))
            return new Audited(records, Optional.empty());
        ClusterDelta delta = image.replay(records, image.endOffset() + 1);
        return KnownFeatures.hasAuditTrail(delta.after())
                ? queue(image, records, new MetadataChanges(delta, origin).all(), origin)
                : new Audited(records, Optional.empty());
    }

    /** Returns the event that precedes a change which takes several entries of the log. */
    public Audited announce(ClusterImage image, AuditResource resource, ChangeOrigin origin) {
        return queue(image, List.of(), Stream.of(origin.change(resource).withOutcome(Result.UNKNOWN,
                "The request was accepted; a later event has its outcome.")), origin);
    }

    private Audited queue(ClusterImage image, List<MetadataRecord> records, Stream<AuditEntry> entries,
            ChangeOrigin origin) {
        List<byte[]> lines = lines(image, entries);
        if (lines.isEmpty())
            return new Audited(records, Optional.empty());
        List<MetadataRecord> events = pack(image, lines);
        long backlog = image.audit().bytes();
        boolean fitsEntry = size(records) + size(events) <= BoundedBatch.MAX_BYTES + SPARE_BYTES;
        if (!fitsEntry && origin.isClient())
            return new Audited(List.of(), Optional.of(BoundedBatch.tooLarge()));
        if (backlog >= REFUSAL_BYTES && !isOperator(origin))
            return new Audited(List.of(),
                    Refusal.refused(Errors.POLICY_VIOLATION, "Too many changes wait for the"
                            + " audit topic " + AuditTopic.NAME
                            + ": until it takes writes again, only super users may"
                            + " change the cluster."));
        if (!fitsEntry || backlog >= MAX_BYTES) {
            lines.forEach(each -> LOG.warn("The metadata has no room for this audit event: {}",
                    new String(each, StandardCharsets.UTF_8)));
            events = List.of(queued(image, 0, lines.size(), ByteString.EMPTY));
        }
        return new Audited(Stream.concat(records.stream(), events.stream()).toList(), Optional.empty());
    }

    private boolean isOperator(ChangeOrigin origin) {
        return origin.isRepair() || AccessSettings.of(config)
                .filter(each -> each.superUsers().contains(AccessSettings.principal(origin.actor().user())))
                .isPresent();
    }

    private List<byte[]> lines(ClusterImage image, Stream<AuditEntry> entries) {
        Instant now = Instant.ofEpochMilli(clock.wallMs());
        List<byte[]> lines = new ArrayList<>();
        for (AuditEntry each : entries.flatMap(AuditLimits.WIDE::split).toList()) {
            AuditPosition position = new AuditPosition(image.epoch(),
                    image.audit().nextSequence() + lines.size());
            lines.add(AuditJson
                    .write(new AuditEvent(position.toString(), image.clusterId(), config.nodeId(), now,
                            each)));
        }
        return lines;
    }

    private static List<MetadataRecord> pack(ClusterImage image, List<byte[]> lines) {
        List<MetadataRecord> records = new ArrayList<>();
        int first = 0;
        int bytes = 0;
        for (int end = 1; end <= lines.size(); end++) {
            bytes += lines.get(end - 1).length;
            if (bytes >= RECORD_BYTES || end == lines.size()) {
                records.add(queued(image, first, end - first, AuditImage.pack(lines.subList(first, end))));
                first = end;
                bytes = 0;
            }
        }
        return records;
    }

    private static MetadataRecord queued(ClusterImage image, int first, int count, ByteString events) {
        return MetadataRecord.newBuilder()
                .setAuditEventsQueued(AuditEventsQueued.newBuilder().setEpoch(image.epoch())
                        .setFirstSequence(image.audit().nextSequence() + first).setCount(count)
                        .setEvents(events))
                .build();
    }

    /** Returns the bytes of records in a batch, where each has a tag of one byte. */
    private static long size(List<MetadataRecord> records) {
        return records.stream().mapToLong(each -> 1 + CodedOutputStream.computeMessageSizeNoTag(each)).sum();
    }

    /** Returns the records that follow from a broker's report. */
    public List<MetadataRecord> onReport(ClusterImage image, AuditReport report) {
        if (!KnownFeatures.hasAuditTrail(image))
            return List.of();
        return switch (report.getReportCase()) {
            case WRITTEN -> drop(image, report.getWritten());
            case UNWRITTEN -> queue(image, List.of(), Stream.of(AuditEntry.loss(
                    AuditResource.broker(report.getUnwritten().getBrokerId()),
                    report.getUnwritten().getCount(),
                    Result.UNKNOWN,
                    "The broker began to stop while the audit topic did not take these events.")),
                    ChangeOrigin.CONTROLLER).records();
            case REPORT_NOT_SET -> List.of();
        };
    }

    private static List<MetadataRecord> drop(ClusterImage image, AuditReport.Written position) {
        AuditEventsWritten written = AuditEventsWritten.newBuilder().setEpoch(position.getEpoch())
                .setSequence(position.getSequence()).build();
        return image.audit().written(written).bytes() == image.audit().bytes() ? List.of()
                : List.of(MetadataRecord.newBuilder().setAuditEventsWritten(written).build());
    }
}
