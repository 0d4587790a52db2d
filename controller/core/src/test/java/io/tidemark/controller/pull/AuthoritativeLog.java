package io.tidemark.controller.pull;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.RandomHistory;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * The committed log of a quorum: each entry with the image after it. It begins at offset 1, like raft's log. Confined
 * to one thread.
 */
public final class AuthoritativeLog {
    /** An entry and the image after it. */
    public record Entry(long offset, ByteString bytes, ClusterImage after) {}

    public static final long FIRST_OFFSET = 1;

    private final List<Entry> entries = new ArrayList<>();

    public ClusterImage image() {
        return entries.isEmpty() ? ClusterImage.EMPTY : entries.getLast().after();
    }

    public long endOffset() {
        return FIRST_OFFSET + entries.size();
    }

    /** The image with the given end offset. */
    public ClusterImage imageAt(long endOffset) {
        return endOffset == 0 ? ClusterImage.EMPTY : entry(endOffset - 1).after();
    }

    public Entry entry(long offset) {
        return entries.get((int) (offset - FIRST_OFFSET));
    }

    /** Appends the barrier of a controller that has become active. */
    public Entry barrier(int controllerId) {
        int epoch = image().epoch() + 1;
        return append(MetadataBatch.newBuilder()
                .setEpoch(epoch)
                .addRecords(Events.barrier(epoch, controllerId))
                .build());
    }

    public Entry append(MetadataRecord... records) {
        return append(List.of(records));
    }

    public Entry append(List<MetadataRecord> records) {
        return append(MetadataBatch.newBuilder()
                .setEpoch(image().epoch())
                .setSequence(image().quorum().nextSequence())
                .addAllRecords(records)
                .build());
    }

    /** Appends a topic with so many partitions that have no leader. */
    public Entry appendTopic(int number, int partitions) {
        Uuid id = new Uuid(1, number);
        List<MetadataRecord> records = new ArrayList<>();
        records.add(Events.topic(id, "topic-" + number));
        for (int i = 0; i < partitions; i++)
            records.add(Events.created(Events.partition(id, i, 1, 2, 3).setLeader(-1)));
        return append(records);
    }

    /** Appends a random valid batch, one of raft's own entries, or a batch with a wrong sequence number. */
    public Entry appendRandom(RandomHistory history, Randomness random) {
        if (random.nextInt(10) == 0)
            return appendRaftEntry();
        List<MetadataRecord> records = new ArrayList<>(history.next(image()));
        records.removeIf(MetadataRecord::hasEpochBarrier);
        if (random.nextInt(10) == 0)
            return append(MetadataBatch.newBuilder()
                    .setEpoch(image().epoch())
                    .setSequence(image().quorum().nextSequence() + 1)
                    .addAllRecords(records)
                    .build());
        return append(records);
    }

    /** Appends one of raft's own entries. */
    public Entry appendRaftEntry() {
        return add(ByteString.EMPTY, image().replay(List.of(), endOffset() + 1).after());
    }

    private Entry append(MetadataBatch batch) {
        return add(batch.toByteString(), image().replay(batch, endOffset() + 1).after());
    }

    private Entry add(ByteString bytes, ClusterImage after) {
        Entry entry = new Entry(endOffset(), bytes, after);
        entries.add(entry);
        return entry;
    }
}
