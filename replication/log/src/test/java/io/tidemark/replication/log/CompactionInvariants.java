package io.tidemark.replication.log;

import io.tidemark.replication.log.CompactionModel.Entry;
import io.tidemark.replication.log.ReadCommittedConsumer.Seen;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The invariants of a log at any time, compacted or not, also after a crash. */
final class CompactionInvariants {
    private static final int FETCH_BYTES = 900;

    private final CompactionWorld world;

    CompactionInvariants(CompactionWorld world) {
        this.world = world;
    }

    void check() throws IOException {
        PartitionLog log = world.log();
        nothingIsInvented(log);
        eachKeysNewestRecordIsThere(log);
        epochsEndWhereTheyEnded(log);
        producersAreKnown(log);
    }

    /** Every record in the log was written so, and above the compacted part no record is missing. */
    private void nothingIsInvented(PartitionLog log) throws IOException {
        require(log.logEndOffset() == world.model.endOffset(),
                () -> "it ends at " + log.logEndOffset() + " instead of " + world.model.endOffset());
        TreeMap<Long, Seen> seen = new ReadCommittedConsumer(log, FETCH_BYTES, false)
                .read(log.logEndOffset()).seen;
        SortedMap<Long, Entry> written = world.model.all();
        seen.forEach((offset, record) -> requireSame(offset, record, written.get(offset)));
        long untouched = Math.max(world.touchedUpTo, log.logStartOffset());
        require(seen.tailMap(untouched).keySet().equals(written.tailMap(untouched).keySet()),
                () -> "records above " + untouched + " are " + seen.tailMap(untouched).keySet());
        require(new ThirdPartyConsumer(log, FETCH_BYTES).read(log.logEndOffset()).equals(seen.keySet()),
                () -> "who moves on from record to record does not see all of them");
    }

    private static void requireSame(long offset, Seen record, @Nullable Entry written) {
        require(written != null && written.key().equals(record.key()) && written.timestampMs() == record
                .timestampMs() && String.valueOf(written.value()).equals(String.valueOf(record.value())),
                () -> "at " + offset + " " + record + " instead of " + written);
    }

    /** A reader of committed records ends with the same values as a reader of everything ever committed. */
    private void eachKeysNewestRecordIsThere(PartitionLog log) throws IOException {
        long upTo = log.lastStableOffset();
        require(log.highWatermark() < log.logEndOffset() || upTo == world.model.lastStableOffset()
                || upTo == log.logStartOffset(),
                () -> "the last stable offset is " + upTo + " instead of " + world.model.lastStableOffset());
        TreeMap<Long, Seen> seen = new ReadCommittedConsumer(log, FETCH_BYTES, true).read(upTo).seen;
        SortedMap<Long, Entry> committed = world.model.committed().headMap(upTo);
        Map<String, Entry> newest = new HashMap<>();
        committed.values().forEach(each -> newest.put(each.key(), each));
        Map<String, Long> newestSeen = new HashMap<>();
        seen.forEach((offset, record) -> {
            require(committed.containsKey(offset), () -> "an aborted record at " + offset);
            newestSeen.put(record.key(), offset);
        });
        for (Entry each : newest.values()) {
            Long found = newestSeen.get(each.key());
            boolean mayBeGone = each.offset() < log.logStartOffset() || (each.value() == null
                    && world.clock.wallMs() - each.appendedMs() >= CompactionWorld.DELETE_RETENTION_MS);
            require(found == null ? mayBeGone : found == each.offset(),
                    () -> "the newest of " + each.key() + " is at " + found + " instead of " + each);
        }
    }

    /** Below the end of a complete compaction each key has one record, except the last of that part. */
    void eachKeyHasOneRecordBelow(long cleanedUpTo) throws IOException {
        Map<String, Long> found = new HashMap<>();
        PartitionLog log = world.log();
        new ReadCommittedConsumer(log, FETCH_BYTES, false).read(log.logEndOffset()).seen
                .headMap(cleanedUpTo - 1)
                .forEach((offset, record) -> {
                    Long other = found.put(record.key(), offset);
                    require(other == null, () -> record.key() + " is at " + other + " and at " + offset
                            + " after a compaction up to " + cleanedUpTo);
                });
    }

    private void epochsEndWhereTheyEnded(PartitionLog log) {
        for (int epoch : IntStream.range(1, log.latestEpoch()).toArray()) {
            long end = world.model.endOfEpoch(epoch);
            if (end <= log.logStartOffset())
                continue;
            require(log.endOffsetForEpoch(epoch).endOffset() == end,
                    () -> "epoch " + epoch + " ends at " + log.endOffsetForEpoch(epoch) + " instead of "
                            + end);
        }
    }

    private void producersAreKnown(PartitionLog log) {
        Map<Long, Integer> known = new HashMap<>();
        log.forEachProducer(each -> known.put(each.producerId(), each.lastSequence()));
        for (long producer : List.of(1L, 2L, 3L, 4L)) {
            int next = world.model.nextSequence(producer);
            if (next > 0)
                require(known.getOrDefault(producer, -2) == next - 1,
                        () -> "producer " + producer + " is at " + known.get(producer) + " instead of "
                                + (next - 1));
        }
    }

    private static void require(boolean holds, Supplier<String> otherwise) {
        if (!holds)
            throw new AssertionError(otherwise.get());
    }
}
