package io.tidemark.broker.replica;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Countdown;
import io.tidemark.replication.directory.LogStore;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the logs in line with the topics that were deleted, undeleted or purged. It compares states, so it does the
 * same after one change, after a snapshot that covers many, and at a start.
 *
 * <p>It works in rounds. A round stops the replicas of the topics that have changed, and then moves their logs on an
 * I/O thread. Until it has ended, the host opens no replica of these topics, and none under a name that they had. Owned
 * by the shard that applies the metadata.
 */
final class KeptReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(KeptReplicas.class);

    /** The pause before a shard is asked again whether it has released its replicas; it doubles each time. */
    private static final long FIRST_PAUSE_MS = 1;
    private static final long MAX_PAUSE_MS = 100;

    /** Topics that have changed, and the names that their logs may have. */
    private record ChangedTopics(Set<Uuid> ids, Set<String> names) {
        ChangedTopics() {
            this(new HashSet<>(), new HashSet<>());
        }
    }

    private final int brokerId;
    private final LogStore store;
    private final Executor io;
    private final FaultHandler faults;
    private final Shard shard;
    private final List<ShardReplicas> shards;
    private final Consumer<String> assign;
    private final RetentionGrace grace;
    /** Undeleted replicas that lack records. They stay closed until the controllers know it, so that none leads. */
    private final Set<TopicPartition> lost = new HashSet<>();
    /**
     * Completes when the I/O of the last round has ended; null once the broker stops. Used on any thread. Invariant: one
     * round at a time moves logs.
     */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> moving = new AtomicReference<>(
            CompletableFuture.completedFuture(true));
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean hasImage;
    private ChangedTopics waiting = new ChangedTopics();
    private ChangedTopics running = new ChangedTopics();

    /** @param assign applies the newest metadata to the replicas of the topic with this name */
    KeptReplicas(ReplicaHost.Dependencies host, Shard shard, List<ShardReplicas> shards,
            Consumer<String> assign) {
        this.brokerId = host.node().nodeId();
        this.store = host.store();
        this.io = host.io();
        this.faults = host.faults();
        this.shard = shard;
        this.shards = shards;
        this.assign = assign;
        this.grace = new RetentionGrace(host.cache(), host.clock(), shard, assign);
    }

    /** Whether a partition existed when its topic was last deleted. */
    static boolean wasDeleted(ClusterImage image, Uuid topicId, int partition) {
        List<PastDeletion> deletions = image.deletions().of(topicId);
        return !deletions.isEmpty() && partition < deletions.getLast().getPartitions();
    }

    RetentionGrace grace() {
        return grace;
    }

    boolean isChanging(Uuid topicId) {
        return waiting.ids().contains(topicId) || running.ids().contains(topicId);
    }

    boolean isVacating(String name) {
        return waiting.names().contains(name) || running.names().contains(name);
    }

    /** Whether a replica must not be opened yet. It is assigned again when it may. */
    boolean withholds(TopicIdPartition id) {
        return isChanging(id.topicId()) || isVacating(id.topic()) || lost.contains(id.topicPartition());
    }

    /** Takes an image with the broker's current registration, before the host assigns anything by it. */
    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    void onImage(ClusterImage newest) {
        ClusterImage before = image;
        image = newest;
        if (!hasImage)
            addAllAtStart();
        else if (before.deletions() != newest.deletions())
            addChangedSince(before, everDeleted());
        hasImage = true;
        beginRound();
    }

    /** As {@link #onImage} for the image after the last one, at a cost that depends only on the change. */
    void onDelta(ClusterDelta delta) {
        image = delta.after();
        addChangedSince(delta.before(), delta.histories());
        beginRound();
    }

    private Stream<Uuid> everDeleted() {
        return Stream.concat(image.deletions().histories().keySet().stream(),
                image.deletions().purged().keySet().stream());
    }

    private void addAllAtStart() {
        everDeleted().forEach(id -> {
            add(id, image);
            image.deletions().of(id).forEach(each -> waiting.names().add(each.getName()));
        });
        for (Uuid id : store.kept().topicIds()) {
            if (image.topics().topic(id) != null)
                add(id, image);
            else if (!isChanging(id))
                LOG.warn(
                        "The metadata does not know the deleted topic with id {}; delete its *-kept directories"
                                + " once their records are not needed",
                        id);
        }
        if (waiting.ids().isEmpty())
            store.kept().forgetLossesOfStart();
    }

    private void addChangedSince(ClusterImage before, Stream<Uuid> candidates) {
        Set<Uuid> changed = candidates.filter(id -> hasChanged(id, before.deletions(), image.deletions()))
                .collect(Collectors.toSet());
        changed.forEach(id -> add(id, before));
        // Clients must not wait for an earlier round to see the deletion.
        if (!changed.isEmpty() && !running.ids().isEmpty())
            shards.forEach(
                    each -> each.shard()
                            .execute(() -> each.closeAll(id -> changed.contains(id.topicId()))));
    }

    private static boolean hasChanged(Uuid id, DeletionsImage before, DeletionsImage after) {
        if (after.isPurged(id))
            return !before.isPurged(id);
        return before.isKept(id) != after.isKept(id) || before.of(id).isEmpty()
                || before.of(id).getLast().getLeaderEpoch() != after.of(id).getLast().getLeaderEpoch();
    }

    private void add(Uuid id, ClusterImage naming) {
        waiting.ids().add(id);
        TopicImage topic = naming.topics().topic(id);
        if (topic != null)
            waiting.names().add(topic.name());
    }

    /** Moves no further logs, and runs a task once none is being moved. Safe on any thread. */
    void stop(Runnable whenIdle) {
        var _ = Objects.requireNonNullElse(moving.getAndSet(null), CompletableFuture.completedFuture(true))
                .thenRun(whenIdle);
    }

    // ---- a round

    private void beginRound() {
        if (waiting.ids().isEmpty() || !running.ids().isEmpty())
            return;
        ChangedTopics round = waiting;
        running = round;
        waiting = new ChangedTopics();
        ClusterImage target = image;
        Set<String> returning = round.ids().stream().map(target.topics()::topic).filter(Objects::nonNull)
                .map(TopicImage::name).collect(Collectors.toSet());
        LOG.debug("Closing the replicas of {} to move their logs; these topics exist: {}", round, returning);
        Countdown open = new Countdown(shards.size(), () -> onIo(() -> {
            CompletableFuture<Boolean> moved = new CompletableFuture<>();
            CompletableFuture<Boolean> before = moving.getAndUpdate(last -> last == null ? null : moved);
            if (before == null)
                return;
            if (!before.isDone())
                throw faults.handleFault("The logs of " + round + " are moved during another round", null);
            moveLogs(round, target);
            moved.complete(true);
            shard.dispatch(() -> endRound(returning), () -> {});
        }));
        Predicate<TopicIdPartition> isInTheWay = id -> round.ids().contains(id.topicId())
                || returning.contains(id.topic());
        shards.forEach(each -> each.shard().execute(() -> close(each, isInTheWay, FIRST_PAUSE_MS, open)));
    }

    private static void close(ShardReplicas on, Predicate<TopicIdPartition> which, long pauseMs,
            Countdown open) {
        if (on.closeAll(which))
            open.countDown();
        else
            on.shard().schedule(pauseMs, () -> close(on, which, Math.min(2 * pauseMs, MAX_PAUSE_MS), open));
    }

    private void onIo(Runnable work) {
        try {
            io.execute(work);
        } catch (RejectedExecutionException busy) {
            shard.dispatch(() -> shard.schedule(MAX_PAUSE_MS, () -> onIo(work)), () -> {});
        }
    }

    /** Runs on an I/O thread. All logs leave their names before any takes one, since topics may have swapped them. */
    private void moveLogs(ChangedTopics round, ClusterImage target) {
        store.kept().keep(round.names(), round.ids(), id -> {
            TopicImage topic = target.topics().topic(id.topicId());
            return topic != null && topic.name().equals(id.topic());
        });
        store.kept().forgetLossesOfStart();
        for (Uuid id : round.ids()) {
            TopicImage undeleted = target.topics().topic(id);
            TopicHistory purged = target.deletions().purged().get(id);
            if (undeleted != null)
                restore(undeleted, target);
            else if (purged != null)
                store.kept().purge(id, purged.getPurge().getFilesUntilMs());
        }
    }

    private void restore(TopicImage topic, ClusterImage target) {
        store.kept().restore(topic.id(), topic.name(), number -> number < topic.partitions().size()
                && topic.partitions().get(number).replicas().contains(brokerId));
        for (int number = 0; wasDeleted(target, topic.id(), number); number++) {
            TopicIdPartition id = new TopicIdPartition(topic.id(), number, topic.name());
            PartitionImage partition = topic.partitions().get(number);
            if (!partition.replicas().contains(brokerId) || store.kept().isInStore(id))
                continue;
            if (!store.presumeOffline(id) && partition.isLeaderCandidate(brokerId))
                store.addLostLog(id.topicPartition());
        }
    }

    private void endRound(Set<String> returned) {
        Set<String> names = new HashSet<>(running.names());
        names.addAll(returned);
        running = new ChangedTopics();
        boolean isAwaitingReports = !lost.isEmpty();
        store.lostLogs().stream().filter(each -> returned.contains(each.topic())).forEach(lost::add);
        LOG.debug("Moved the logs of {}; these stay closed until their loss is reported: {}", names, lost);
        if (!isAwaitingReports)
            assignReported();
        names.forEach(assign);
        beginRound();
    }

    private void assignReported() {
        Set<TopicPartition> reported = new HashSet<>(lost);
        reported.removeAll(store.lostLogs());
        lost.removeAll(reported);
        reported.stream().map(TopicPartition::topic).distinct().forEach(assign);
        if (!lost.isEmpty())
            shard.schedule(MAX_PAUSE_MS, this::assignReported);
    }
}
