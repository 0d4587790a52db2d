package io.tidemark.common.admin.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.common.status.ListedSchedule;
import io.tidemark.common.text.TextEncoding;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/**
 * A pending schedule; a line of {@code schedules list --json}.
 *
 * @param id the key of its record
 * @param targetPartition empty if the key at the target selects it
 * @param heldBecause why it waits although it is due; empty if nothing holds it
 */
public record ScheduleLine(ByteBuffer id, long dueMs, String target, Optional<Integer> targetPartition,
        int valueBytes,
        int partition, long offset, Optional<String> heldBecause) {
    /** Leaders refuse a longer one. */
    static final int MAX_ID_BYTES = 1 << 10;
    static final String BASE64_NOTE = " (base64)";
    static final Comparator<ScheduleLine> EARLIEST_FIRST = Comparator.comparingLong(ScheduleLine::dueMs)
            .thenComparingInt(ScheduleLine::partition).thenComparingLong(ScheduleLine::offset);

    static ScheduleLine of(int partition, ListedSchedule listed) {
        return new ScheduleLine(listed.getKey().asReadOnlyByteBuffer(), listed.getDueMs(), listed.getTarget(),
                Optional.of(listed.getTargetPartition()).filter(each -> each >= 0), listed.getValueBytes(),
                partition,
                listed.getOffset(), Optional.of(listed.getHeldBecause()).filter(each -> !each.isEmpty()));
    }

    /** Returns the id as text, or in base64 with a note if it is no text. It is not sanitized. */
    public String idText() {
        byte[] bytes = Utils.toArray(id);
        return TextEncoding.isUtf8(bytes) ? new String(bytes, UTF_8) : idInBase64() + BASE64_NOTE;
    }

    public String idInBase64() {
        return Base64.getEncoder().encodeToString(Utils.toArray(id));
    }

    /** Returns the target's name, with the partition if the schedule names one. */
    public String targetText() {
        return target + targetPartition.map(each -> ", partition " + each).orElse("");
    }
}
