package io.tidemark.common.metadata.image;

import com.google.protobuf.ByteString;
import io.tidemark.common.audit.AuditPosition;
import io.tidemark.common.metadata.record.AuditEventsQueued;
import io.tidemark.common.metadata.record.AuditEventsWritten;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The events about changes of the metadata that the audit topic may still lack. They are part of the image, so they
 * survive whatever the changes survive, and snapshots keep them.
 *
 * @param queued in the order of their sequences; each has events
 * @param nextSequence of the next event
 * @param bytes the size of the queued events in memory
 */
public record AuditImage(PVector<AuditEventsQueued> queued, long nextSequence, long bytes) {
    static final AuditImage EMPTY = new AuditImage(TreePVector.empty(), 0, 0);
    private static final int OVERHEAD_BYTES = 150;

    /** Returns the position of a record's last event. */
    public static AuditPosition last(AuditEventsQueued events) {
        return new AuditPosition(events.getEpoch(), events.getFirstSequence() + events.getCount() - 1);
    }

    /** Returns the field {@code events} for lines of JSON. */
    public static ByteString pack(List<byte[]> lines) {
        ByteString.Output packed = ByteString.newOutput();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            for (byte[] each : lines) {
                gzip.write(each);
                gzip.write('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteString();
    }

    /** Returns a record's lines of JSON. */
    public static List<String> unpack(AuditEventsQueued events) {
        try (InputStream gzip = new GZIPInputStream(events.getEvents().newInput())) {
            return new String(gzip.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    AuditImage queued(AuditEventsQueued event) {
        if (event.getFirstSequence() < nextSequence || event.getCount() < 0)
            throw new ContradictingRecord("audit events were queued from " + event.getFirstSequence()
                    + " on, but the next one is " + nextSequence);
        long next = event.getFirstSequence() + event.getCount();
        return event.getEvents().isEmpty() ? new AuditImage(queued, next, bytes)
                : new AuditImage(queued.plus(event), next, bytes + size(event));
    }

    /** Returns the image without the events up to a position. */
    public AuditImage written(AuditEventsWritten event) {
        AuditPosition written = new AuditPosition(event.getEpoch(), event.getSequence());
        PVector<AuditEventsQueued> left = queued;
        long leftBytes = bytes;
        while (!left.isEmpty() && !last(left.getFirst()).isAfter(written)) {
            leftBytes -= size(left.getFirst());
            left = left.minus(0);
        }
        return new AuditImage(left, nextSequence, leftBytes);
    }

    private static long size(AuditEventsQueued event) {
        return (long) OVERHEAD_BYTES + event.getEvents().size();
    }

    /** Returns the records of a snapshot. The last one only keeps the sequence. */
    List<AuditEventsQueued> toRecords() {
        return nextSequence == 0 ? List.of()
                : queued.plus(AuditEventsQueued.newBuilder().setFirstSequence(nextSequence).build());
    }

    @Override
    public String toString() {
        return bytes + " bytes of audit events before " + nextSequence;
    }
}
