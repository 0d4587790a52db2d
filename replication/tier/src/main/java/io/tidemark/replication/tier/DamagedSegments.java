package io.tidemark.replication.tier;

import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Backoff;
import io.tidemark.replication.objectstore.Transfers;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The remote segments of a partition whose objects are missing or damaged, while this broker leads it in one leader epoch.
 *
 * <p>A part of a segment is suspect if its download for a reader fails in that way, or if an audit does not find its objects
 * in a listing. It counts as damaged once another download confirms that, and until a download succeeds or the segment leaves
 * the log. Nothing is deleted or skipped because of it. Owned by the shard.
 */
public final class DamagedSegments {
    private static final Logger LOG = LoggerFactory.getLogger(DamagedSegments.class);

    /** So many intervals of the leader's task lie between two audits: an hour by default. */
    static final int AUDIT_INTERVALS = 120;

    /** How many parts are recorded as damaged, and how many wait as suspects. */
    private static final int MAX_PARTS = 1_000;

    /** How many damaged parts are downloaded again after each pause. */
    private static final int RECHECKS = 8;

    /** Further damaged segments of the partition are only counted. */
    private static final int MAX_LOGGED = 10;

    /**
     * The damage as the node's status shows it.
     *
     * @param segments how many are damaged
     * @param first the offsets of the oldest one, and what is wrong with it
     */
    public record Summary(int segments, String first) {}

    private final ShardTier shared;
    private final TopicIdPartition partition;
    private final SegmentVerifier verifier;
    private final Supplier<@Nullable RemoteLog> remote;
    private final Runnable onChange;
    private final Backoff recheckBackoff;
    private final Backoff auditBackoff;

    /** The causes by part; the one that was verified longest ago is first. */
    private final SequencedMap<SegmentPart, String> damaged = new LinkedHashMap<>();
    private final SequencedSet<SegmentPart> suspects = new LinkedHashSet<>();
    private @Nullable Summary summary;
    private Shard.@Nullable Timer auditTimer;
    private Shard.@Nullable Timer recheckTimer;
    private boolean isVerifying;
    private boolean isClosed;

    /**
     * @param remote returns what is in the store; null if that is not known
     * @param onChange called when a part was verified, so that readers may get another result
     */
    public DamagedSegments(ShardTier shared, RemoteLocation location, int leaderEpoch,
            Supplier<@Nullable RemoteLog> remote, Runnable onChange) {
        this.shared = shared;
        this.partition = location.partition();
        this.verifier = new SegmentVerifier(shared.store(), location.folder(), leaderEpoch);
        this.remote = remote;
        this.onChange = onChange;
        this.recheckBackoff = Transfers.backoff(shared.randomness());
        this.auditBackoff = Transfers.backoff(shared.randomness());
        shared.reads().register(verifier.folder(), this);
    }

    /** Returns null if no damage is known. */
    public @Nullable Summary summary() {
        return summary;
    }

    /** Called when the remote log has changed; the first call begins the audits. */
    public void logChanged() {
        if (auditTimer == null && !isClosed)
            auditIn(0);
        if (damaged.keySet().removeIf(each -> !isInLog(each.segment())))
            summarize();
    }

    /** Ends the work: this broker does not lead any more. */
    public void close() {
        isClosed = true;
        shared.reads().unregister(verifier.folder(), this);
        if (auditTimer != null)
            auditTimer.cancel();
        if (recheckTimer != null)
            recheckTimer.cancel();
        shared.health().addDamaged(summary == null ? 0 : -summary.segments);
        summary = null;
    }

    /** Returns the first damaged segment of a log that ends after an offset. */
    Optional<RemoteSegment> firstIn(RemoteLog log, long offset) {
        return damaged.keySet().stream().map(SegmentPart::segment)
                .filter(each -> each.endOffset() > offset && log.lists(each))
                .min(Comparator.comparingLong(RemoteSegment::baseOffset));
    }

    boolean contains(SegmentPart part) {
        return damaged.containsKey(part);
    }

    /** Verifies a part that a reader waits for, before all others. */
    void suspect(SegmentPart part) {
        suspects.addFirst(part);
        if (suspects.size() > MAX_PARTS)
            suspects.removeLast();
        verifyNext();
    }

    /** Retention or compaction may have deleted the objects of a segment since it was read. */
    private boolean isInLog(RemoteSegment segment) {
        RemoteLog log = remote.get();
        return log != null && log.lists(segment);
    }

    // ---- verifying

    private void verifyNext() {
        RemoteLog log = remote.get();
        if (isVerifying || isClosed || log == null || suspects.isEmpty())
            return;
        SegmentPart part = suspects.removeFirst();
        isVerifying = true;
        shared.reads().transfers().run(() -> verifier.findDamage(part, log.startOffset()), cause -> {
            isVerifying = false;
            if (!isClosed)
                record(part, cause);
            verifyNext();
        }, _ -> {
            isVerifying = false;
            suspects.clear(); // readers, rechecks and audits add them again
        });
    }

    private void record(SegmentPart part, Optional<String> cause) {
        boolean wasDamaged = damaged.remove(part) != null;
        if (cause.isPresent() && isInLog(part.segment())) {
            if (!wasDamaged)
                logDamage(part.segment(), cause.get());
            damaged.put(part, cause.get());
            if (damaged.size() > MAX_PARTS)
                damaged.pollFirstEntry();
        } else if (wasDamaged) {
            recheckBackoff.reset();
        }
        summarize();
        scheduleRecheck();
        onChange.run();
    }

    private void logDamage(RemoteSegment segment, String cause) {
        if ((summary == null || summary.segments < MAX_LOGGED)
                && damaged.keySet().stream().noneMatch(each -> each.segment().equals(segment)))
            LOG.error(
                    "Damaged segment of {} in remote storage, {}. Consumers get CORRUPT_MESSAGE there until its"
                            + " objects are restored or its records are deleted",
                    partition, describe(segment, cause));
    }

    private static String describe(RemoteSegment segment, String cause) {
        return "offsets " + segment.baseOffset() + " to " + (segment.endOffset() - 1) + ": " + cause;
    }

    private void summarize() {
        int before = summary == null ? 0 : summary.segments;
        int count = (int) damaged.keySet().stream().map(SegmentPart::segment).distinct().count();
        summary = damaged.entrySet().stream()
                .min(Comparator.comparingLong(each -> each.getKey().segment().baseOffset()))
                .map(first -> new Summary(count, describe(first.getKey().segment(), first.getValue())))
                .orElse(null);
        shared.health().addDamaged(count - before);
        if (before > 0 && count == 0)
            LOG.info("{} has no damaged segments in remote storage any more", partition);
    }

    private void scheduleRecheck() {
        if (recheckTimer != null || damaged.isEmpty())
            return;
        recheckTimer = shared.shard().schedule(recheckBackoff.nextMs(), () -> {
            recheckTimer = null;
            logChanged();
            enqueue(damaged.keySet().stream().limit(RECHECKS).toList());
            scheduleRecheck();
        });
    }

    private void enqueue(List<SegmentPart> parts) {
        parts.stream().limit(MAX_PARTS - suspects.size()).forEach(suspects::add);
        verifyNext();
    }

    // ---- audits

    private void auditIn(long ms) {
        if (!isClosed)
            auditTimer = shared.shard().schedule(ms, this::audit);
    }

    private void audit() {
        RemoteLog log = remote.get();
        long pauseMs = AUDIT_INTERVALS * Math.min(shared.intervalMs(), Integer.MAX_VALUE);
        if (log == null || log.isEmpty()) {
            auditIn(pauseMs);
            return;
        }
        shared.transfers().run(() -> verifier.findSuspects(log), found -> {
            if (summary != null)
                LOG.error("{} still has {} damaged segments in remote storage, first {}", partition,
                        summary.segments, summary.first);
            auditBackoff.reset();
            enqueue(found);
            auditIn(pauseMs);
        }, _ -> auditIn(Math.max(shared.intervalMs(), auditBackoff.nextMs())));
    }
}
