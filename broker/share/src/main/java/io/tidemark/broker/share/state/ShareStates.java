package io.tidemark.broker.share.state;

import io.tidemark.broker.share.SharePartitionId;
import java.util.Collections;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All share partitions of a partition of {@code __share_group_state}. Immutable; a change copies only what it affects.
 */
final class ShareStates {
    static final ShareStates EMPTY = new ShareStates(HashTreePMap.empty(), TreePMap.empty(), 0, 0, 0);

    private final PMap<SharePartitionId, StoredShare> all;
    private final PSortedMap<Long, SharePartitionId> bySnapshot;
    private final long neededRecords;
    private final long endOffset;
    private final long bytes;

    private ShareStates(PMap<SharePartitionId, StoredShare> all,
            PSortedMap<Long, SharePartitionId> bySnapshot,
            long neededRecords, long endOffset, long bytes) {
        this.all = all;
        this.bySnapshot = bySnapshot;
        this.neededRecords = neededRecords;
        this.endOffset = endOffset;
        this.bytes = bytes;
    }

    /** The state of a share partition; null if it has none. */
    @Nullable
    StoredShare of(SharePartitionId partition) {
        return all.get(partition);
    }

    /** The share partitions by the offsets of their last snapshots. */
    NavigableMap<Long, SharePartitionId> bySnapshot() {
        return Collections.unmodifiableNavigableMap(bySnapshot);
    }

    /** The number of records that are not obsolete. */
    long neededRecords() {
        return neededRecords;
    }

    /** The first offset that is not obsolete. */
    long firstNeededOffset() {
        return bySnapshot.isEmpty() ? endOffset : bySnapshot.firstKey();
    }

    /** The offset after the last record. */
    long endOffset() {
        return endOffset;
    }

    ShareStates with(ShareRecord record, long offset) {
        SharePartitionId partition = record.partition();
        StoredShare before = all.get(partition);
        StoredShare after = StoredShare.after(before, record, offset);
        long needed = neededRecords - (before == null ? 0 : before.records())
                + (after == null ? 0 : after.records());
        return new ShareStates(after == null ? all.minus(partition) : all.plus(partition, after),
                bySnapshot(partition, before, after), needed, offset + 1,
                bytes - bytes(partition, before) + bytes(partition, after));
    }

    /** The estimated heap of all states. */
    long bytes() {
        return bytes;
    }

    private static long bytes(SharePartitionId partition, @Nullable StoredShare stored) {
        return stored == null ? 0 : StoredShare.bytes(partition, stored.state().batches().size());
    }

    private PSortedMap<Long, SharePartitionId> bySnapshot(SharePartitionId partition,
            @Nullable StoredShare before, @Nullable StoredShare after) {
        if (before != null && after != null && before.snapshotOffset() == after.snapshotOffset())
            return bySnapshot;
        PSortedMap<Long, SharePartitionId> rest = before == null ? bySnapshot
                : bySnapshot.minus(before.snapshotOffset());
        return after == null ? rest : rest.plus(after.snapshotOffset(), partition);
    }
}
