package io.tidemark.broker.repair;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.repair.FetchedBatches;
import io.tidemark.replication.repair.RepairRequest;
import io.tidemark.replication.repair.RepairResponse;
import io.tidemark.replication.repair.RepairSource;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets batches from the other replicas of a partition. Owned by the shard of the partitions that it repairs. */
public final class ReplicaCopies implements RepairSource {
    /** The most requests that are handled at once; further ones get {@link RepairResponse.Unavailable}. */
    static final int MAX_REQUESTS = 16;

    /** How long one broker may take, in milliseconds. */
    static final int TIMEOUT_MS = 5_000;

    /** The most brokers that are asked for one request. */
    private static final int MAX_SOURCES = 5;

    /** How long a broker that has no records at the offset yet may wait for some, in milliseconds. */
    private static final int MAX_WAIT_MS = 250;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaCopies.class);

    private final Shard shard;
    private final int brokerId;
    private final Supplier<ClusterImage> images;
    private final Peers peers;
    private int requests;

    /**
     * Creates the source of one shard.
     *
     * @param brokerId this broker's id
     * @param peers has connections of its own, since the responses are large
     */
    public ReplicaCopies(Shard shard, int brokerId, Supplier<ClusterImage> images, Peers peers) {
        this.shard = shard;
        this.brokerId = brokerId;
        this.images = images;
        this.peers = peers;
    }

    @Override
    public void fetch(RepairRequest request, Consumer<RepairResponse> response) {
        shard.requireOwner(this);
        if (requests >= MAX_REQUESTS) {
            response.accept(new RepairResponse.Unavailable());
            return;
        }
        requests++;
        new CopySearch(request, copy -> {
            requests--;
            response.accept(copy);
        }).next();
    }

    /** Asks one broker after the other: the leader, the other members of the ISR, and the other replicas. */
    private final class CopySearch {
        private final RepairRequest request;
        private final Consumer<RepairResponse> callback;
        private final Iterator<Integer> remaining;

        /** Whether a broker that may have a copy was not asked, or did not send it. */
        private boolean mayHaveCopy;

        CopySearch(RepairRequest request, Consumer<RepairResponse> callback) {
            this.request = request;
            this.callback = callback;
            ClusterImage image = images.get();
            PartitionImage partition = image.topics().partition(request.partition().topicId(),
                    request.partition().partition());
            Set<Integer> replicas = partition == null ? Set.of() : otherReplicas(partition);
            List<Integer> live = replicas.stream().filter(id -> {
                BrokerImage broker = image.brokers().broker(id);
                return broker != null && !broker.isFenced();
            }).limit(MAX_SOURCES).toList();
            remaining = live.iterator();
            mayHaveCopy = partition == null || live.size() < replicas.size();
        }

        private Set<Integer> otherReplicas(PartitionImage partition) {
            Set<Integer> ordered = new LinkedHashSet<>();
            if (partition.hasLeader())
                ordered.add(partition.leader());
            ordered.addAll(partition.isr().toList());
            ordered.addAll(partition.replicas().toList());
            ordered.remove(brokerId);
            ordered.removeAll(request.excluded());
            return ordered;
        }

        /** Asks the next broker, or ends the search if there is none. */
        void next() {
            if (!remaining.hasNext()) {
                callback.accept(mayHaveCopy ? new RepairResponse.Unavailable() : new RepairResponse.NoCopy());
                return;
            }
            int broker = remaining.next();
            ask(broker, request.firstOffset(), (error, records) -> {
                // Copied at once, since the records are valid only until this callback returns.
                FetchedBatches batches = error == Errors.NONE && records instanceof MemoryRecords inFrame
                        ? FetchedBatches.copyOf(inFrame.buffer(), request.endOffset()) : null;
                shard.execute(() -> {
                    if (batches != null)
                        callback.accept(
                                new RepairResponse.Batches(broker, batches.records(), batches.endOffset()));
                    else if (error == Errors.NONE)
                        probeEnd(broker);
                    else
                        failed(broker, error);
                });
            });
        }

        /** @param onResult called on any thread */
        private void ask(int broker, long offset, BiConsumer<Errors, @Nullable BaseRecords> onResult) {
            OneOffFetch fetch = OneOffFetch.asBroker(request.maxBytes()).waitingUpTo(MAX_WAIT_MS)
                    .add(request.partition(), offset);
            peers.send(broker, OneOffFetch.VERSION, fetch.request(), TIMEOUT_MS, response -> {
                PartitionData result = response == null ? null : OneOffFetch.onlyResult(response);
                if (result == null)
                    onResult.accept(Errors.REQUEST_TIMED_OUT, null);
                else
                    onResult.accept(Errors.forCode(result.errorCode()), result.records());
            });
        }

        /**
         * An empty response comes from a log that ends at the range, but also from one whose high watermark lags or whose
         * disk is slow. Only for the first is the next offset out of range.
         */
        private void probeEnd(int broker) {
            ask(broker, request.firstOffset() + 1, (error, _) -> shard
                    .execute(
                            () -> failed(broker, error == Errors.OFFSET_OUT_OF_RANGE ? error : Errors.NONE)));
        }

        /** A replica that ends before the range is not waited for: it can get the records only from another one. */
        private void failed(int broker, Errors error) {
            LOG.debug("Failed to fetch an intact copy from broker {} for {}: {}", broker, request, error);
            mayHaveCopy |= error != Errors.CORRUPT_MESSAGE && error != Errors.OFFSET_OUT_OF_RANGE;
            next();
        }
    }

    @Override
    public String toString() {
        return requests + " searches for intact copies on " + shard;
    }
}
