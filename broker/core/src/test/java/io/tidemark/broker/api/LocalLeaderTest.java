package io.tidemark.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.replication.fetch.LeaderReader;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.PartitionFetch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLeaderTest {
    private TestBroker broker;
    private TopicIdPartition id;
    private int epoch;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        broker = new TestBroker(root);
        id = new TopicIdPartition(broker.topic("orders", 1), 0, "orders");
        epoch = Objects.requireNonNull(broker.host.image().topics().partition(id.topicId(), 0)).leaderEpoch();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void aTaskRunsOnlyOnTheLeaderOfItsTopicAndEpoch() {
        assertThat(run(id, epoch)).isEqualTo(Errors.NONE);
        assertThat(run(id, PartitionFetch.NO_EPOCH)).isEqualTo(Errors.NONE);
        assertThat(run(id, epoch + 1)).isEqualTo(Errors.UNKNOWN_LEADER_EPOCH);
        assertThat(run(new TopicIdPartition(new Uuid(1, 2), id.topicPartition()), epoch))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aResultThatComesTooLateIsReleased() {
        CompletableFuture<String> released = new CompletableFuture<>();
        CompletableFuture<Boolean> hasTimedOut = new CompletableFuture<>();
        new LocalLeader(broker.host, id, epoch).submit(_ -> {
            hasTimedOut.join();
            return "late";
        }, Errors::name, released::complete).complete("timed out");
        hasTimedOut.complete(true);

        assertThat(released).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("late");
    }

    @Test
    void aReadPollsForAsLongAsItsPatienceLasts() {
        List<Integer> asked = new ArrayList<>();
        LeaderReader.Read read = new LocalLeader(broker.host, id, epoch).read(
                new FetchReader.Consumer(true, true), 0, (_, polls) -> asked.add(polls) && polls < 2,
                CompletableFuture::join);

        assertThat(read).isEqualTo(new LeaderReader.Pending(false));
        assertThat(asked).containsExactly(0, 1, 2);
    }

    private Errors run(TopicIdPartition partition, int leaderEpoch) {
        return new LocalLeader(broker.host, partition, leaderEpoch)
                .submit(_ -> Errors.NONE, error -> error, _ -> {}).join();
    }
}
