package io.tidemark.broker.audit;

import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditPosition;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Builds the records of the audit topic. */
final class TrailRecords {
    /** A batch ends after so many bytes of events. */
    static final int BATCH_BYTES = 256 << 10;
    /** The header with an event's {@link AuditPosition}, by which a writer finds where the last one has stopped. */
    private static final String POSITION = "tidemark-position";
    private static final Header FORMAT = new RecordHeader("content-type",
            AuditJson.CONTENT_TYPE.getBytes(StandardCharsets.UTF_8));

    private TrailRecords() {}

    static SimpleRecord of(long nowMs, byte[] event) {
        return new SimpleRecord(nowMs, null, event, new Header[] {FORMAT});
    }

    static SimpleRecord of(long nowMs, byte[] event, AuditPosition position) {
        return new SimpleRecord(nowMs, null, event, new Header[] {FORMAT,
            new RecordHeader(POSITION, position.toString().getBytes(StandardCharsets.UTF_8))});
    }

    static Optional<AuditPosition> position(Header[] headers) {
        return Stream.of(headers).filter(each -> each.key().equals(POSITION) && each.value() != null)
                .findFirst()
                .flatMap(each -> AuditPosition.parse(new String(each.value(), StandardCharsets.UTF_8)));
    }
}
