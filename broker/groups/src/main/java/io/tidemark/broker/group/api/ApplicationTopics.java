package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.port.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the internal topics of Kafka Streams applications are created: when a member with the right to do so
 * needs them, and not soon after a failure. Members repeat their heartbeats until the topics exist. Safe on any thread.
 */
final class ApplicationTopics {
    private static final Logger LOG = LoggerFactory.getLogger(ApplicationTopics.class);
    /** How long a topic is not tried again after it could not be created. */
    private static final long PAUSE_MS = 5_000;
    /** The most topics that are under way or have failed; others are created when a member asks again. */
    static final int MAX_TOPICS = 10_000;

    /**
     * The last attempt to create a topic.
     *
     * @param untilMs when there may be another one
     * @param problem why it has failed; null while it is under way
     */
    private record Attempt(long untilMs, @Nullable String problem) {}

    private final TopicCreator creator;
    private final TopicRights rights;
    private final Clock clock;
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();
    private volatile long nextSweepMs = Long.MIN_VALUE;

    ApplicationTopics(TopicCreator creator, TopicRights rights, Clock clock) {
        this.creator = creator;
        this.rights = rights;
        this.clock = clock;
    }

    /**
     * Begins to create topics with the rights of a client, unless this is under way.
     *
     * @param done receives why that is impossible, in a sentence; null if it is not
     */
    void create(List<InternalTopic> topics, ApiRequest<?> client, Consumer<@Nullable String> done) {
        rights.resolve(client, () -> topics.stream().map(InternalTopic::name),
                mayCreate -> done.accept(createPermitted(topics, client, mayCreate.orElse(_ -> false))));
    }

    private @Nullable String createPermitted(List<InternalTopic> topics, ApiRequest<?> client,
            Predicate<String> mayCreate) {
        List<String> refused = topics.stream().map(InternalTopic::name).filter(mayCreate.negate()).toList();
        if (!refused.isEmpty())
            return "The client is not authorized to create " + String.join(", ", refused) + ".";
        // A restore needs a right to the cluster, which only the rule of CreateTopics checks.
        if (topics.stream().anyMatch(each -> each.configs().containsKey(RestoredTopic.CONFIG)))
            return "An internal topic cannot have the config " + RestoredTopic.CONFIG + ".";
        long nowMs = clock.monotonicMs();
        forgetExpired(topics, nowMs);
        List<InternalTopic> due = topics.stream().filter(each -> begin(each.name(), nowMs)).toList();
        if (!due.isEmpty())
            creator.create(due.stream().map(ApplicationTopics::creatable).toList(), client, this::finish);
        String problems = topics.stream().map(each -> attempts.get(each.name())).filter(Objects::nonNull)
                .map(Attempt::problem).filter(Objects::nonNull).distinct().collect(Collectors.joining(" "));
        return problems.isEmpty() ? null : problems;
    }

    /** The attempts for other topics only take room, so they are not searched at each heartbeat. */
    private void forgetExpired(List<InternalTopic> wanted, long nowMs) {
        for (InternalTopic each : wanted)
            attempts.computeIfPresent(each.name(), (_, last) -> last.untilMs() <= nowMs ? null : last);
        if (nowMs >= nextSweepMs) {
            nextSweepMs = nowMs + PAUSE_MS;
            attempts.values().removeIf(each -> each.untilMs() <= nowMs);
        }
    }

    private boolean begin(String name, long nowMs) {
        return attempts.size() < MAX_TOPICS
                && attempts.putIfAbsent(name, new Attempt(nowMs + TopicCreator.TIMEOUT_MS, null)) == null;
    }

    private static CreatableTopic creatable(InternalTopic topic) {
        return TopicCreator.topic(topic.name(), topic.partitions(),
                topic.replicationFactor() == 0 ? TopicCreator.DEFAULT : topic.replicationFactor(),
                topic.configs());
    }

    private void finish(TopicCreator.Result result) {
        if (result.exists()) {
            attempts.remove(result.topic());
            return;
        }
        LOG.warn("{}", result.problem());
        attempts.put(result.topic(), new Attempt(clock.monotonicMs() + PAUSE_MS, result.problem()));
    }
}
