package io.tidemark.controller.model;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MalformedRecord;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.controller.call.CommittedEntry;
import io.tidemark.controller.sim.CommittedLog;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replays the committed entries once on behalf of the brokers that share this work, since one process cannot replay
 * them a hundred times. Those brokers get each entry without its records of topics and partitions
 * ({@link SharingCalls}), and read what they lead from here.
 */
final class SharedReplay implements CommittedLog.Observer {
    private static final Set<MetadataRecord.EventCase> OF_TOPICS = EnumSet.of(
            MetadataRecord.EventCase.TOPIC_CREATED,
            MetadataRecord.EventCase.PARTITION_CREATED, MetadataRecord.EventCase.PARTITION_CHANGED);

    /**
     * What remains of an entry without topics and partitions.
     *
     * @param after the image that such entries yield
     * @param calls what it costs a broker to parse and replay the whole entry
     */
    record Abridged(CommittedEntry entry, ClusterImage after, long calls) {}

    private final WorkMeter meter;
    private final Consumer<ClusterDelta> listener;
    private final List<Abridged> abridged = new ArrayList<>(
            List.of(new Abridged(CommittedEntry.getDefaultInstance(), ClusterImage.EMPTY, 0)));
    private ClusterImage image = ClusterImage.EMPTY;
    private long bytes;
    private long calls;

    /** @param listener gets each change of the whole image */
    SharedReplay(WorkMeter meter, Consumer<ClusterDelta> listener) {
        this.meter = meter;
        this.listener = listener;
    }

    /** Returns the whole image after the last entry. */
    ClusterImage image() {
        return image;
    }

    /** Returns the size of all entries. */
    long bytes() {
        return bytes;
    }

    /** Returns what it costs a broker to parse and replay all entries. */
    long calls() {
        return calls;
    }

    Abridged at(long offset) {
        return abridged.get((int) offset);
    }

    @Override
    public void committed(long index, @Nullable MetadataBatch batch) {
        meter.exclude(() -> {
            ByteString whole = batch == null ? ByteString.EMPTY : batch.toByteString();
            long before = LevelCost.calls();
            ClusterDelta delta = replay(image, whole, index);
            long spent = LevelCost.calls() - before;
            image = delta.after();
            bytes += whole.size();
            calls += spent;
            ByteString rest = batch == null ? ByteString.EMPTY : withoutTopics(batch);
            abridged.add(new Abridged(CommittedEntry.newBuilder().setOffset(index).setBatch(rest).build(),
                    replay(abridged.getLast().after, rest, index).after(), spent));
            listener.accept(delta);
        });
    }

    private static ByteString withoutTopics(MetadataBatch batch) {
        return batch.toBuilder().clearReceipt().clearRecords()
                .addAllRecords(batch.getRecordsList().stream()
                        .filter(each -> !OF_TOPICS.contains(each.getEventCase())).toList())
                .build().toByteString();
    }

    private static ClusterDelta replay(ClusterImage before, ByteString batch, long index) {
        try {
            return batch.isEmpty() ? before.replay(List.of(), index + 1)
                    : before.replay(RecordCodec.readBatch(batch.asReadOnlyByteBuffer()), index + 1).delta();
        } catch (MalformedRecord e) {
            throw new AssertionError("entry " + index + " cannot be parsed", e);
        }
    }
}
