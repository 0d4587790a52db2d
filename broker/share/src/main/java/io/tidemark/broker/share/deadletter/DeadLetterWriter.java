package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.peer.BrokerClient;
import io.tidemark.broker.peer.Peers;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.LogLimiter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/**
 * Takes what the leaders of share partitions have given up, and finds the queue of the dead-letter partition for it.
 * Owned by the shard, except {@link #write} and {@link #obstacle}, which are safe on any thread.
 */
public final class DeadLetterWriter implements DeadLetters {
    /** The minimum time between two warnings about the same subject, and the most subjects in that time. */
    static final int WARNING_MS = 60_000;
    private static final int MAX_WARNINGS = 100;

    /** The pause for letters that cannot be written until an operator acts. */
    static final int HOLD_MS = 5_000;

    /** The pause after a request to create a topic, which is in this broker's metadata a moment later. */
    static final int CREATION_PAUSE_MS = 200;

    /** How long a leader waits for its replicas. Long, since a batch that is sent again is doubled. */
    private static final int WRITE_TIMEOUT_MS = 30_000;

    private final Shard shard;
    private final MetadataCache images;
    private final DeadLetterTopics topics;
    private final LetterQueue.Services services;
    private final TopicCreator creator;
    private final Map<TopicIdPartition, LetterQueue> queues = new HashMap<>();

    /** The letters that wait while their topic is being created, by its name. */
    private final Map<String, List<PendingLetters>> awaitingTopics = new HashMap<>();

    /**
     * Creates a writer without letters.
     *
     * @param shard the one that applies the metadata
     * @param creator creates missing topics
     * @param peers sends letters to their leaders. It has connections of its own, since responses wait for replicas
     * @param io threads that may block
     */
    public DeadLetterWriter(Shard shard, MetadataCache images, ReplicaHost replicas, TopicCreator creator,
            Peers peers, Clock clock, Executor io) {
        this.shard = shard;
        this.images = images;
        this.creator = creator;
        topics = new DeadLetterTopics(images);
        services = new LetterQueue.Services(shard, clock, topics, replicas, io,
                new CopyBudget(), new BrokerClient(shard, clock, images, peers, WRITE_TIMEOUT_MS),
                new DeadLetterCounts(shard, topics::hasTopic), new LetterObstacles(),
                new LogLimiter<>(clock, WARNING_MS, MAX_WARNINGS));
    }

    /** Returns the counts of letters by group. */
    public MetricSource metrics() {
        return services.counts();
    }

    /** Returns why letters of a share partition cannot be written, with the remedy. Safe on any thread. */
    public Optional<String> obstacle(SharePartitionId partition) {
        return services.obstacles().of(partition);
    }

    @Override
    public boolean hasTopic(String groupId) {
        return topics.hasTopic(groupId);
    }

    /** If the shard takes no more tasks, the records stay as they are until the partition's next leader. */
    @Override
    public void write(GivenUp records, Runnable done) {
        TopicImage source = images.get().topics().topic(records.partition().topicId());
        if (!topics.hasTopic(records.partition().groupId()))
            done.run();
        else if (source != null)
            shard.dispatch(() -> route(new PendingLetters(records, source.name(), done)), () -> {});
    }

    private void route(PendingLetters letters) {
        switch (topics.of(letters.records())) {
            // The next leader finds the records as they are, and gives them up again.
            case Destination.NextLeader _ -> services.obstacles().remove(letters);
            case Destination.None _ -> {
                services.obstacles().remove(letters);
                letters.end();
            }
            case Destination.Missing(CreatableTopic topic) -> create(topic, letters);
            case Destination.Unusable(String why) -> hold(letters, why);
            case Destination.Found found ->
                queues.computeIfAbsent(found.partition(), this::queue).add(letters);
        }
    }

    private void create(CreatableTopic topic, PendingLetters letters) {
        List<PendingLetters> waiting = awaitingTopics.computeIfAbsent(topic.name(), _ -> new ArrayList<>());
        waiting.add(letters);
        if (waiting.size() > 1)
            return;
        creator.create(List.of(topic), null, result -> shard.schedule(CREATION_PAUSE_MS, () -> {
            awaitingTopics.remove(topic.name());
            waiting.forEach(result.isRefused() ? held -> hold(held, result.problem()) : this::route);
        }));
    }

    private LetterQueue queue(TopicIdPartition partition) {
        return new LetterQueue(partition, services, this::route, this::hold, () -> queues.remove(partition));
    }

    /** Tries again later. Meanwhile the records stay in their share partition, and other letters go on. */
    private void hold(PendingLetters letters, String why) {
        services.warn("Share group %s is holding records that it cannot dead-letter"
                .formatted(ConfigKey.quote(letters.groupId())), why);
        services.counts().failed(letters.groupId());
        services.obstacles().put(letters, why);
        shard.schedule(HOLD_MS, () -> route(letters));
    }

    @Override
    public String toString() {
        return "the letters for " + queues.size() + " dead-letter partitions";
    }
}
