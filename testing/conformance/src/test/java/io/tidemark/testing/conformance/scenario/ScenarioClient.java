package io.tidemark.testing.conformance.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.conformance.scenario.RawResponse.Received;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.jspecify.annotations.Nullable;

/**
 * The client of one scenario: it sends requests to a single node, sets up topics, groups and producers under names that
 * no other scenario has, and collects the steps to compare.
 *
 * <p>
 * Steps are matched by their labels, so a label must be the same in every run. It may contain a {@link #name}.
 */
public final class ScenarioClient implements AutoCloseable {
    /** The id of the only node. */
    public static final int NODE = 1;

    private static final long AWAIT_TIMEOUT_MS = 30_000;
    private static final long AWAIT_POLL_MS = 10;
    private static final int MAX_TIMEOUTS = 3;
    private static final Set<Errors> RETRIABLE = Set.of(Errors.UNKNOWN_TOPIC_OR_PARTITION,
            Errors.REQUEST_TIMED_OUT,
            Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.COORDINATOR_NOT_AVAILABLE, Errors.NOT_COORDINATOR,
            Errors.CONCURRENT_TRANSACTIONS);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final InetSocketAddress node;
    private final String namePrefix;
    private final int settleFactor;
    private final ResponseNormalizer normalizer;
    private final Map<String, JsonNode> steps = new LinkedHashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final List<FrameConnection> connections = new ArrayList<>();
    private @Nullable FrameConnection current;
    private int timeouts;

    /**
     * Creates a client that connects with its first request.
     *
     * @param settleFactor multiplies the times of {@link #settle}
     */
    public ScenarioClient(InetSocketAddress node, String namePrefix, int settleFactor) {
        this.node = node;
        this.namePrefix = namePrefix;
        this.settleFactor = settleFactor;
        this.normalizer = new ResponseNormalizer(namePrefix, NODE);
    }

    /** The results so far, by label. */
    public Map<String, JsonNode> steps() {
        return Collections.unmodifiableMap(steps);
    }

    // ---- requests

    /** Opens another connection, which is closed with the client. */
    public FrameConnection connect() {
        connections.add(new FrameConnection(node));
        return connections.getLast();
    }

    /** Sends a request whose response is not compared. */
    public RawResponse send(ApiMessage request, int version) {
        if (current == null)
            current = connect();
        RawResponse response = current.call(request, version);
        if (!(response instanceof Received))
            current = null;
        if (response == RawResponse.Missing.TIMEOUT && ++timeouts == MAX_TIMEOUTS)
            throw new IllegalStateException(MAX_TIMEOUTS + " requests timed out");
        return response;
    }

    /** The same, in the latest version. */
    public RawResponse send(ApiMessage request) {
        return send(request, latestVersion(request));
    }

    /** Sends a request and records the response. */
    public RawResponse step(String label, ApiMessage request, int version) {
        RawResponse response = send(request, version);
        record(label + " (v" + version + ")", response);
        return response;
    }

    /** The same, in the latest version. */
    public RawResponse step(String label, ApiMessage request) {
        return step(label, request, latestVersion(request));
    }

    /** Makes a step for each version of an API. */
    public void each(String label, ApiKeys key, IntFunction<ApiMessage> request) {
        each(label, key, key.oldestVersion(), request);
    }

    /** Makes a step for {@code firstVersion} and each later one. */
    public void each(String label, ApiKeys key, int firstVersion, IntFunction<ApiMessage> request) {
        for (int version = firstVersion; version <= key.latestVersion(false); version++)
            step(label, request.apply(version), version);
    }

    private static int latestVersion(ApiMessage request) {
        return ApiKeys.forId(request.apiKey()).latestVersion(false);
    }

    // ---- steps

    /** Records a response that the scenario has read from a connection of its own. */
    public void record(String label, RawResponse response) {
        ObjectNode result = JSON.createObjectNode();
        if (response instanceof Received(var message, var version, var trailingBytes, var isCorrelated)) {
            if (!isCorrelated)
                result.put("correlation", "of another request");
            if (trailingBytes != 0)
                result.put("trailingBytes", trailingBytes);
            result.set("response",
                    normalizer.normalize(ApiKeys.forId(message.apiKey()), ResponseJson.of(message, version)));
        } else {
            result.put("outcome", response.outcome());
        }
        addStep(label, result);
    }

    /** Records a value that the scenario has computed. */
    public void note(String label, Object value) {
        addStep(label, JSON.createObjectNode().set("note",
                JSON.valueToTree(value instanceof String text ? normalizer.replaceNames(text) : value)));
    }

    private void addStep(String label, JsonNode result) {
        String first = normalizer.replaceNames(label);
        String unique = first;
        for (int repetition = 2; steps.containsKey(unique); repetition++)
            unique = first + " #" + repetition;
        steps.put(unique, result);
    }

    // ---- setup, which is not compared

    /** Returns a name that is unique to the scenario; steps show it as {@code NAME-suffix}. */
    public String name(String suffix) {
        return namePrefix + "-" + suffix;
    }

    /** Returns the id of a topic from {@link #topic} or {@link #awaitTopic}. */
    public Uuid id(String topic) {
        return Objects.requireNonNull(topicIds.get(topic), () -> "the id of " + topic);
    }

    /** Creates a topic and waits for its leaders; configs are pairs of name and value. */
    public String topic(String suffix, int partitions, String... configs) {
        var topic = TopicRequests.newTopic(name(suffix), partitions, 1, configs);
        // The fixed timestamps of the records are older than the default retention.
        topic.configs().mustAdd(new CreatableTopicConfig().setName("retention.ms").setValue("-1"));
        var created = send(TopicRequests.createTopics(topic)).as(CreateTopicsResponseData.class).topics()
                .find(topic.name());
        requireSuccess(created.errorCode());
        addTopic(topic.name(), created.topicId());
        awaitLeaders(topic.name(), partitions);
        return topic.name();
    }

    public void awaitLeaders(String topic, int partitions) {
        var request = RecordRequests.listOffsets(-1, topic, IntStream.range(0, partitions).toArray());
        await("the leaders of " + topic, () -> send(request, 7).as(ListOffsetsResponseData.class).topics()
                .getFirst().partitions().stream().allMatch(partition -> partition.errorCode() == 0));
    }

    /** Waits for a topic that a step has created, and remembers its id. */
    public void awaitTopic(String topic) {
        await("the creation of " + topic, () -> metadata(topic).errorCode() == 0);
        addTopic(topic, metadata(topic).topicId());
    }

    public void awaitGone(String topic) {
        await("the deletion of " + topic,
                () -> metadata(topic).errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private MetadataResponseTopic metadata(String topic) {
        return send(TopicRequests.metadata(topic), 12).as(MetadataResponseData.class).topics().find(topic);
    }

    private void addTopic(String name, Uuid id) {
        topicIds.put(name, id);
        normalizer.addTopic(name, id);
    }

    /** Appends records with acks=all. */
    public void write(String topic, int partition, BaseRecords records) {
        requireSuccess(send(RecordRequests.produce(this, 12, -1, topic, partition, records), 12)
                .as(ProduceResponseData.class).responses().iterator().next().partitionResponses().getFirst()
                .errorCode());
    }

    /** Returns an unused group id whose coordinator is loaded. */
    public String group(String suffix) {
        String group = name(suffix);
        awaitCoordinator(group, CoordinatorType.GROUP);
        await("the coordinator of " + group + " to load",
                () -> !isRetriable(send(GroupRequests.fetchOffsets(this, 8, group, null), 8)
                        .as(OffsetFetchResponseData.class).groups().getFirst().errorCode()));
        return group;
    }

    /** Returns an unused transactional id whose coordinator is loaded. */
    public String transactional(String suffix) {
        String id = name(suffix);
        awaitCoordinator(id, CoordinatorType.TRANSACTION);
        var request = new DescribeTransactionsRequestData().setTransactionalIds(List.of(id));
        await("the coordinator of " + id + " to load", () -> !isRetriable(send(request, 0)
                .as(DescribeTransactionsResponseData.class).transactionStates().getFirst().errorCode()));
        return id;
    }

    private void awaitCoordinator(String key, CoordinatorType type) {
        var request = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
        requireSuccess(poll("the coordinator of " + key,
                () -> send(request, 4).as(FindCoordinatorResponseData.class).coordinators().getFirst()
                        .errorCode(),
                error -> !isRetriable(error)));
    }

    /** Returns the id and epoch of a new idempotent producer. */
    public InitProducerIdResponseData producerId() {
        return producerId(null);
    }

    public InitProducerIdResponseData producerId(@Nullable String transactionalId) {
        var request = new InitProducerIdRequestData().setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(60_000);
        var producer = poll("a producer id", () -> send(request, 4).as(InitProducerIdResponseData.class),
                response -> !isRetriable(response.errorCode()));
        requireSuccess(producer.errorCode());
        return producer;
    }

    private static boolean isRetriable(short error) {
        return RETRIABLE.contains(Errors.forCode(error));
    }

    private static void requireSuccess(short error) {
        if (error != 0)
            throw new IllegalStateException("Setup failed with " + ResponseJson.error(error));
    }

    // ---- waiting

    public void await(String what, BooleanSupplier condition) {
        poll(what, condition::getAsBoolean, Boolean::booleanValue);
    }

    private <T> T poll(String what, Supplier<T> attempt, Predicate<T> isFinal) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(AWAIT_TIMEOUT_MS);
        do {
            T result = attempt.get();
            if (isFinal.test(result))
                return result;
            pause(AWAIT_POLL_MS);
        } while (System.nanoTime() - deadlineNanos < 0);
        throw new IllegalStateException("Timed out waiting for " + what);
    }

    /** Gives the server time for an effect that may follow the response, such as applying a config. */
    public void settle(long ms) {
        pause(ms * settleFactor);
    }

    public void pause(long ms) {
        try {
            Pause.ms(ms);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }

    @Override
    public void close() {
        connections.forEach(FrameConnection::close);
    }
}
