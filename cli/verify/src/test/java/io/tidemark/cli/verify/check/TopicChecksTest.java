package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.topic;
import static io.tidemark.cli.verify.history.OperationKind.CREATE_TOPIC;
import static io.tidemark.cli.verify.history.OperationKind.DELETE_TOPIC;
import static io.tidemark.cli.verify.history.OperationKind.LIST_TOPICS;
import static io.tidemark.cli.verify.history.OperationResult.FAILED;
import static io.tidemark.cli.verify.history.OperationResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopicChecksTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient admin = run.reader();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aDeletedTopicDoesNotComeBack() {
        run.ok(admin, CREATE_TOPIC, topic("a"));
        run.ok(admin, DELETE_TOPIC, topic("a"));
        run.ok(admin, LIST_TOPICS, topic("a"));

        assertThat(run.faults()).containsExactly(Rule.RESURRECTED_TOPIC);
        assertThat(run.check().findings().getFirst().examples().getFirst().sentence())
                .isEqualTo("Topic a exists, though its deletion was confirmed.");
    }

    @Test
    void aBrokerMayListADeletedTopicForAWhile() {
        run.ok(admin, DELETE_TOPIC, topic("a"));
        run.ok(admin, LIST_TOPICS, topic("a"));
        run.ok(admin, LIST_TOPICS, topic("b"));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aTopicMayBeCreatedAgain() {
        run.ok(admin, DELETE_TOPIC, topic("a"));
        run.ok(admin, CREATE_TOPIC, topic("a"));
        run.run(admin, CREATE_TOPIC, UNKNOWN, topic("b"));
        run.ok(admin, DELETE_TOPIC, topic("b"));
        run.ok(admin, LIST_TOPICS, topic("a"), topic("b"));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aCreatedTopicStays() {
        run.ok(admin, CREATE_TOPIC, topic("a"));
        run.run(admin, DELETE_TOPIC, FAILED, topic("a"));
        run.ok(admin, LIST_TOPICS);

        assertThat(run.faults()).containsExactly(Rule.LOST_TOPIC);
    }

    @Test
    void aTopicThatMayBeDeletedMayBeMissing() {
        run.ok(admin, CREATE_TOPIC, topic("a"));
        run.run(admin, DELETE_TOPIC, UNKNOWN, topic("a"));
        run.ok(admin, LIST_TOPICS);

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void theRecordsOfADeletedTopicMayBeLost() {
        HistoryClient producer = run.producer();
        run.sendAll(producer, 0, 3);
        run.poll(run.reader(), polled(producer, 0, 0, 2));
        assertThat(run.faults()).containsExactly(Rule.LOST_WRITE);

        run.run(admin, DELETE_TOPIC, UNKNOWN, topic(MadeUpHistory.TOPIC));
        assertThat(run.check().findings()).isEmpty();
    }
}
