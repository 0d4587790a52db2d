package io.tidemark.broker.deleted;

import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.Disk;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the files whose delay has passed, and has deleted topics purged before a disk or a memory budget of this broker
 * refuses anything. It chooses the oldest topics that take any of what is scarce. One check runs at a time, on an I/O
 * thread, and only while something deleted is left.
 */
final class EarlyPurges {
    static final long CHECK_MS = 250;
    static final long IDLE_MS = 1_000;

    /** After a search that found no deleted topic in a budget, so many checks leave the budgets out. */
    private static final int CHECKS_BETWEEN_SEARCHES = 20;

    private static final Logger LOG = LoggerFactory.getLogger(EarlyPurges.class);

    private final BrokerContext broker;
    private final LogStore store;
    private final Disk disk;
    private final Map<StateKind, DeletedTopicService.StoredTopics> coordinators;
    private final LongAdder purges = new LongAdder();
    private final AtomicInteger skippedSearches = new AtomicInteger();
    private volatile boolean isClosed;

    EarlyPurges(BrokerContext broker, LogStore store, Disk disk,
            Map<StateKind, DeletedTopicService.StoredTopics> coordinators) {
        this.broker = broker;
        this.store = store;
        this.disk = disk;
        this.coordinators = coordinators;
    }

    /** How many topics were purged for this broker. */
    long purges() {
        return purges.sum();
    }

    void close() {
        isClosed = true;
    }

    void checkIn(long ms) {
        broker.metadataShard().dispatch(() -> broker.metadataShard().schedule(ms, this::check), () -> {});
    }

    private void check() {
        if (isClosed)
            return;
        if (deletions().keptById().isEmpty()
                && store.directories().stream().allMatch(each -> each.removals().isEmpty())) {
            checkIn(IDLE_MS);
            return;
        }
        Countdown left = new Countdown(store.directories().size() + coordinators.size(),
                () -> checkIn(CHECK_MS));
        for (LogDirectory each : store.directories())
            purge(() -> forDisk(each), "a disk", left);
        boolean maySearch = skippedSearches.getAndUpdate(count -> Math.max(0, count - 1)) == 0;
        coordinators.forEach((kind, stored) -> {
            if (maySearch && isNearlyFull(kind))
                stored.find(ids -> purge(() -> forBudget(kind, ids),
                        "the memory budget of " + kind.description(), left));
            else
                left.countDown();
        });
    }

    /** Returns a budget that is so full that topics with a part of it are purged. */
    Optional<StateKind> scarceBudget() {
        return coordinators.keySet().stream().filter(this::isNearlyFull).sorted().findFirst();
    }

    private DeletionsImage deletions() {
        return broker.images().get().deletions();
    }

    private boolean isNearlyFull(StateKind kind) {
        MemoryBudget budget = broker.budgets().of(kind);
        return NodeStatusApi.isNearBudget(budget.usedBytes(), budget.limitBytes());
    }

    private List<KeptTopic> forDisk(LogDirectory directory) {
        if (directory.failure() != null)
            return List.of();
        // Read before the removal: the logs of a purged topic then count as free space, or as topics that make some.
        Map<Uuid, Long> sizes = new HashMap<>();
        long wanted = directory.space().purgeLevelBytes();
        try {
            if (disk.usableBytes(directory.path()) < wanted)
                store.kept().topicIds().forEach(id -> sizes.put(id, store.kept().bytes(id, directory)));
            directory.removals().removeDue(broker.clock().agreedMs(), wanted);
            return sizes.isEmpty() ? List.of()
                    : oldest(deletions(), sizes, wanted - disk.usableBytes(directory.path()));
        } catch (IOException e) {
            LOG.warn("Failed to remove the files of deleted topics from {}: {}", directory.path(),
                    e.toString());
            return List.of();
        }
    }

    private List<KeptTopic> forBudget(StateKind kind, Stream<Uuid> stored) {
        List<KeptTopic> found = oldest(deletions(),
                stored.distinct().collect(Collectors.toMap(id -> id, _ -> 1L)), 1);
        if (found.isEmpty())
            skippedSearches.set(CHECKS_BETWEEN_SEARCHES);
        return isNearlyFull(kind) ? found : List.of();
    }

    /** Returns the oldest topics whose sizes make up for what is missing, together with those that are purged already. */
    static List<KeptTopic> oldest(DeletionsImage deletions, Map<Uuid, Long> sizes, long missing) {
        long left = missing - sizes.entrySet().stream().filter(each -> deletions.isPurged(each.getKey()))
                .mapToLong(Map.Entry::getValue).sum();
        List<KeptTopic> chosen = new ArrayList<>();
        for (KeptTopic each : deletions.kept()) {
            long size = sizes.getOrDefault(each.id(), 0L);
            if (left > 0 && size > 0) {
                chosen.add(each);
                left -= size;
            }
        }
        return chosen;
    }

    private void purge(Supplier<List<KeptTopic>> choice, String scarce, Countdown left) {
        String reason = scarce + " of broker " + broker.config().nodeId() + " is nearly full";
        try {
            broker.io().execute(() -> purge(choice.get().iterator(), reason, left));
        } catch (RejectedExecutionException busy) {
            left.countDown();
        }
    }

    private void purge(Iterator<KeptTopic> topics, String reason, Countdown left) {
        if (!topics.hasNext() || QuorumRecovery.isUnconfirmed(broker.images().get())) {
            left.countDown();
            return;
        }
        KeptTopic topic = topics.next();
        broker.forwarding().changeDeletedTopic(DeletedTopicsRequest.newBuilder().setTopic(topic.name())
                .setTopicId(UuidValues.of(topic.id())).setPurgeBecause(reason).build(),
                AuditActor.CLUSTER, response -> {
                    if (response.getError().isEmpty()) {
                        purges.increment();
                        purge(topics, reason, left);
                    } else {
                        left.countDown();
                    }
                });
    }
}
