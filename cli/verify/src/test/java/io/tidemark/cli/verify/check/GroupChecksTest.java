package io.tidemark.cli.verify.check;

import static io.tidemark.cli.verify.check.MadeUpHistory.polled;
import static io.tidemark.cli.verify.check.MadeUpHistory.position;
import static io.tidemark.cli.verify.check.MadeUpHistory.topic;
import static io.tidemark.cli.verify.history.OperationKind.COMMIT;
import static io.tidemark.cli.verify.history.OperationKind.DELETE_TOPIC;
import static io.tidemark.cli.verify.history.OperationKind.GAINED;
import static io.tidemark.cli.verify.history.OperationKind.LOST;
import static io.tidemark.cli.verify.history.OperationKind.TRANSACTION;
import static io.tidemark.cli.verify.history.OperationResult.OK;
import static io.tidemark.cli.verify.history.OperationResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.cli.verify.history.HistoryClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupChecksTest {
    private final MadeUpHistory run = new MadeUpHistory();
    private final HistoryClient one = run.member();
    private final HistoryClient two = run.member();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aPartitionGoesFromOneMemberToTheNext() {
        run.ok(one, GAINED, position(0, 0));
        run.ok(one, COMMIT, position(0, 5));
        run.ok(one, LOST, position(0, -1));
        run.ok(two, GAINED, position(0, 5));
        run.ok(two, COMMIT, position(0, 9));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aMemberMayNoticeItsLossLate() {
        run.ok(one, GAINED, position(0, 0));
        run.ok(two, GAINED, position(0, 0));
        run.ok(two, COMMIT, position(0, 9));
        run.run(one, COMMIT, UNKNOWN, position(0, 5));
        run.ok(one, LOST, position(0, -1));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aGroupRefusesTheCommitOfAnEarlierOwner() {
        run.ok(one, GAINED, position(0, 0));
        run.ok(two, GAINED, position(0, 0));
        run.ok(one, COMMIT, position(0, 5));

        assertThat(run.faults()).containsExactly(Rule.TWO_OWNERS);
    }

    @Test
    void theResponseToACommitMayArriveAfterTheNextOwnerHasBegun() {
        run.ok(one, GAINED, position(0, 0));
        long commit = run.begin(one, COMMIT, position(0, 5));
        run.ok(two, GAINED, position(0, 5));
        run.ok(two, COMMIT, position(0, 9));
        run.end(commit, OK, position(0, 5));
        run.ok(two, COMMIT, position(0, 10));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aMemberContinuesWhereTheGroupHasCommitted() {
        run.ok(one, GAINED, position(0, 0));
        run.ok(one, COMMIT, position(0, 5));
        run.ok(one, LOST, position(0, -1));
        run.ok(two, GAINED, position(0, 4));

        assertThat(run.faults()).containsExactly(Rule.FORGOTTEN_COMMIT);
    }

    @Test
    void groupsAndPartitionsAreIndependent() {
        HistoryClient other = run.client(false, 0, true, "another group");
        run.ok(one, GAINED, position(0, 0), position(1, 0));
        run.ok(one, COMMIT, position(0, 5));
        run.ok(other, GAINED, position(0, 0));
        run.ok(two, GAINED, position(1, 0));
        run.ok(two, GAINED, position(0, -1));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void aCommitWithoutAResultMayBeExecutedLate() {
        run.ok(one, GAINED, position(0, 0));
        run.run(one, COMMIT, UNKNOWN, position(0, 3));
        run.ok(one, COMMIT, position(0, 5));
        run.ok(two, GAINED, position(0, 3));

        assertThat(run.check().findings()).isEmpty();
    }

    @Test
    void theCommittedOffsetDoesNotGoBack() {
        run.ok(one, GAINED, position(0, 0));
        run.ok(one, COMMIT, position(0, 5));
        run.ok(one, COMMIT, position(0, 4));

        assertThat(run.faults()).containsExactly(Rule.COMMITTED_OFFSET_BACK);
    }

    @Test
    void transactionsCommitOffsetsToo() {
        HistoryClient producer = run.producer();
        run.sendAll(producer, 0, 3);
        HistoryClient processor = run.processor();
        run.ok(processor, GAINED, position(0, 0));
        run.ok(processor, TRANSACTION, polled(producer, 0, 0, 1, 2), position(0, 3));
        HistoryClient dirty = run.client(false, 0, false, "g");
        run.ok(dirty, GAINED, position(0, 0));
        assertThat(run.check().findings()).isEmpty();

        run.ok(two, GAINED, position(0, 0));
        assertThat(run.faults()).containsExactly(Rule.FORGOTTEN_COMMIT);
    }

    @Test
    void theOffsetsOfADeletedTopicAreForgotten() {
        run.ok(one, GAINED, position(0, 0));
        run.ok(one, COMMIT, position(0, 5));
        run.ok(one, DELETE_TOPIC, topic(MadeUpHistory.TOPIC));
        run.ok(two, GAINED, position(0, 0));

        assertThat(run.check().findings()).isEmpty();
    }
}
