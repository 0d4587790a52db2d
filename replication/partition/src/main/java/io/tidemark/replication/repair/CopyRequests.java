package io.tidemark.replication.repair;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the batches for one {@link RepairAttempt} from other replicas. Those for a compacted log pass a
 * {@link CopyReview} before the attempt writes any of them. Owned by the shard.
 */
final class CopyRequests implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CopyRequests.class);

    /** The size of a response in bytes. */
    private static final int REQUEST_BYTES = 1 << 20;

    private final RepairedReplica replica;
    private final PartitionLog log;
    private final RepairSource source;
    private final BiConsumer<IoAction, Runnable> onIo;
    private final Set<Integer> excluded = new HashSet<>();
    private @Nullable CopyReview review;
    private boolean hasRefused;

    /**
     * @param source responds only while the attempt lasts
     * @param onIo runs work on an I/O thread, and then the task on the shard if the attempt goes on
     */
    CopyRequests(RepairedReplica replica, RepairSource source,
            BiConsumer<IoAction, Runnable> onIo) {
        this.replica = replica;
        this.log = replica.log();
        this.source = source;
        this.onIo = onIo;
    }

    /** Asks a broker no more, since its copy was of no use. */
    void exclude(int brokerId) {
        excluded.add(brokerId);
    }

    /** Whether a replica has records that were refused, so that their absence here is no gap to accept. */
    boolean hasRefused() {
        return hasRefused;
    }

    /** Whether {@link #close} has something to do. */
    boolean isOpen() {
        return review != null;
    }

    /**
     * Requests the first batches of a range.
     *
     * @param isOwn whether batches are those that this log had, which need no review; runs on an I/O thread
     */
    void request(long firstOffset, long endOffset, Predicate<ByteBuffer> isOwn,
            Consumer<RepairResponse> then) {
        RepairRequest request = new RepairRequest(replica.partition(), firstOffset, endOffset, REQUEST_BYTES,
                excluded);
        source.fetch(request, response -> {
            if (response instanceof RepairResponse.Batches copy && CopyReview.isNeeded(log))
                new PendingCopy(request, copy, isOwn, then).begin();
            else
                then.accept(response);
        });
    }

    /** Ends the last review; on an I/O thread. */
    @Override
    public void close() throws IOException {
        if (review != null)
            review.close();
    }

    /** A response that waits for its review. */
    private final class PendingCopy {
        private final RepairRequest request;
        private final RepairResponse.Batches copy;
        private final Predicate<ByteBuffer> isOwn;
        private final Consumer<RepairResponse> then;

        /** The brokers that are not asked for the review: only the sender's log says something about its copy. */
        private final Set<Integer> others = new HashSet<>(excluded);

        PendingCopy(RepairRequest request, RepairResponse.Batches copy, Predicate<ByteBuffer> isOwn,
                Consumer<RepairResponse> then) {
            this.request = request;
            this.copy = copy;
            this.isOwn = isOwn;
            this.then = then;
        }

        void begin() {
            boolean needsKeys = CopyReview.mayLackTombstones(log, request, copy);
            CopyReview last = review;
            if (last == null || !last.isContinuedBy(request))
                review(request.firstOffset(), needsKeys);
            else if (last.brokerId() != copy.brokerId())
                change(last, needsKeys);
            else if (needsKeys && !last.comparesKeys())
                review(last.rangeStart(), true);
            else
                step(last);
        }

        /** No review has compared this part of the range with the earlier ones of another replica. */
        private void change(CopyReview last, boolean needsKeys) {
            if (request.firstOffset() == last.rangeStart())
                review(request.firstOffset(), needsKeys);
            else
                then.accept(new RepairResponse.Unavailable());
        }

        private void review(long rangeStart, boolean needsKeys) {
            boolean[] isSame = {false};
            onIo.accept(() -> {
                close();
                isSame[0] = isOwn.test(copy.records());
            }, () -> {
                review = isSame[0] ? null
                        : new CopyReview(log, copy.brokerId(), rangeStart, request.endOffset(),
                                needsKeys, CopyReview.MAX_TABLE_BYTES);
                if (review == null)
                    then.accept(copy);
                else
                    step(review);
            });
        }

        private void step(CopyReview now) {
            switch (now.stage()) {
                case READING, COMPARING -> run(now::read, () -> step(now));
                case REQUESTING -> source.fetch(new RepairRequest(replica.partition(), now.nextOffset(),
                        now.endOffset(), REQUEST_BYTES, others), response -> onResponse(now, response));
                case DONE -> {
                    ByteBuffer[] kept = {copy.records()};
                    run(() -> kept[0] = now.filter(copy.records()), () -> deliver(kept[0]));
                }
            }
        }

        private void onResponse(CopyReview now, RepairResponse response) {
            switch (response) {
                case RepairResponse.Batches batches when batches.brokerId() == copy.brokerId() ->
                    run(() -> now.accept(batches), () -> step(now));
                case RepairResponse.Batches batches -> {
                    others.add(batches.brokerId());
                    step(now);
                }
                case RepairResponse.NoCopy _ ->
                    refuse("it cannot be read from offset " + now.nextOffset() + " on");
                case RepairResponse.Unavailable _ -> then.accept(response);
            }
        }

        private void deliver(ByteBuffer kept) {
            if (!kept.hasRemaining() && copy.records().hasRemaining()
                    && copy.endOffset() == RepairResponse.MORE)
                request(CopyReview.endOf(copy.records()), request.endOffset(), isOwn, then);
            else
                then.accept(new RepairResponse.Batches(copy.brokerId(), kept, copy.endOffset()));
        }

        private void run(Runnable work, Runnable next) {
            @Nullable
            String[] refusal = {null};
            onIo.accept(() -> {
                try {
                    work.run();
                } catch (UnusableCopyException e) {
                    refusal[0] = String.valueOf(e.getMessage());
                }
            }, () -> {
                String reason = refusal[0];
                if (reason == null)
                    next.run();
                else
                    refuse(reason);
            });
        }

        private void refuse(String reason) {
            LOG.warn(
                    "Not repairing {} from offset {} with the copy of broker {}, since deleted or aborted records might return: {}."
                            + " If no other copy fits, reassign the partition away from this broker",
                    replica.partition(),
                    request.firstOffset(), copy.brokerId(), reason);
            hasRefused = true;
            exclude(copy.brokerId());
            request(request.firstOffset(), request.endOffset(), isOwn, then);
        }
    }
}
