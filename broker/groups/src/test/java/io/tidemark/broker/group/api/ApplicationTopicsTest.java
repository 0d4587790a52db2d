package io.tidemark.broker.group.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.task.Outcome;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ApplicationTopicsTest {
    private static final ApiRequest<StreamsGroupHeartbeatRequestData> CLIENT = new ApiRequest<>(
            SimulatedClient.connection(), new RequestHeaderData(), new StreamsGroupHeartbeatRequestData());
    private static final InternalTopic WORDS = topic("words", 6, 3);
    private static final InternalTopic COUNTS = topic("counts", 4, 0);

    /** Keeps the requests to the controllers until the test answers them. */
    private static final class Controllers implements Forwarding {
        final List<CreateTopicsRequestData> requests = new ArrayList<>();
        final List<Consumer<Outcome<ApiMessage>>> clients = new ArrayList<>();

        @Override
        public void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
                Consumer<Outcome<ApiMessage>> done) {
            assertThat(key).isEqualTo(ApiKeys.CREATE_TOPICS);
            assertThat(principal).isEqualTo(CLIENT.principal().toString());
            requests.add((CreateTopicsRequestData) body);
            clients.add(done);
        }

        void answer(Errors... errors) {
            CreateTopicsResponseData response = new CreateTopicsResponseData();
            for (CreatableTopic each : requests.getLast().topics())
                response.topics().add(new CreatableTopicResult().setName(each.name())
                        .setErrorCode(errors[response.topics().size()].code())
                        .setErrorMessage("as the test wants"));
            clients.getLast().accept(new Outcome.Answered<>(response));
        }
    }

    private final SimulatedClock clock = new SimulatedClock();
    private final Controllers controllers = new Controllers();
    private final ApplicationTopics creator = new ApplicationTopics(new TopicCreator(controllers),
            _ -> _ -> true,
            clock);

    private static InternalTopic topic(String name, int partitions, int replicas) {
        TreeMap<String, String> configs = new TreeMap<>();
        configs.put("cleanup.policy", "compact");
        return new InternalTopic(name, partitions, (short) replicas, configs);
    }

    @Test
    void topicsAreCreatedAsTheApplicationWants() {
        assertThat(create(creator, WORDS, COUNTS)).isNull();
        CreateTopicsRequestData request = controllers.requests.getFirst();
        CreatableTopic words = request.topics().find("words");
        assertThat(words.numPartitions()).isEqualTo(6);
        assertThat(words.replicationFactor()).isEqualTo((short) 3);
        assertThat(words.configs().find("cleanup.policy").value()).isEqualTo("compact");
        assertThat(request.topics().find("counts").replicationFactor()).as("the default")
                .isEqualTo((short) -1);
    }

    @Test
    void membersThatAskAtTheSameTimeCauseOneRequest() {
        create(creator, WORDS);
        create(creator, WORDS, COUNTS);
        create(creator, WORDS, COUNTS);
        assertThat(controllers.requests).extracting(each -> each.topics().iterator().next().name())
                .containsExactly("words", "counts");
    }

    @Test
    void failedTopicIsReportedAndTriedAgainAfterAPause() {
        create(creator, WORDS, COUNTS);
        controllers.answer(Errors.TOPIC_ALREADY_EXISTS, Errors.INVALID_REPLICATION_FACTOR);
        assertThat(create(creator, COUNTS)).contains("counts", "INVALID_REPLICATION_FACTOR",
                "as the test wants");
        assertThat(controllers.requests).hasSize(1);
        clock.advanceMs(5_000);
        assertThat(create(creator, COUNTS)).isNull();
        controllers.answer(Errors.NONE);
        assertThat(create(creator, COUNTS)).isNull();
    }

    @Test
    void requestWithoutAnAnswerIsRepeated() {
        create(creator, WORDS);
        clock.advanceMs(10_000);
        create(creator, WORDS);
        assertThat(controllers.requests).hasSize(2);
        controllers.clients.getLast().accept(new Outcome.Unknown<>("no controller answers"));
        assertThat(create(creator, WORDS)).contains("words", "no controller answers");
    }

    @Test
    void nothingIsCreatedForAClientThatMayNotCreateAllTopics() {
        ApplicationTopics limited = new ApplicationTopics(new TopicCreator(controllers), _ -> "words"::equals,
                clock);
        assertThat(create(limited, WORDS, COUNTS)).contains("counts")
                .doesNotContain("words");
        assertThat(controllers.requests).isEmpty();
        assertThat(create(limited, WORDS)).isNull();
        assertThat(controllers.requests).hasSize(1);
    }

    @Test
    void anApplicationCannotRestoreATopic() {
        InternalTopic restored = new InternalTopic("words", 1, (short) 1,
                new TreeMap<>(Map.of(RestoredTopic.CONFIG, "AAAAAAAAAAEAAAAAAAAAAQ:1")));
        assertThat(create(creator, restored)).contains(RestoredTopic.CONFIG);
        assertThat(controllers.requests).isEmpty();
    }

    private static @Nullable String create(ApplicationTopics by, InternalTopic... topics) {
        AtomicReference<@Nullable String> problem = new AtomicReference<>("no answer");
        by.create(List.of(topics), CLIENT, problem::set);
        return problem.get();
    }

    @LevelCost.Check
    void theCostOfAnAttemptStaysLevel() {
        LevelCost.require(ApplicationTopics.MAX_TOPICS, i -> create(creator, topic("t" + i, 1, 1)));
        assertThat(controllers.requests).hasSize(ApplicationTopics.MAX_TOPICS);

        clock.advanceMs(TopicCreator.TIMEOUT_MS);
        create(creator, WORDS);
        assertThat(controllers.requests).hasSize(ApplicationTopics.MAX_TOPICS + 1);
    }
}
