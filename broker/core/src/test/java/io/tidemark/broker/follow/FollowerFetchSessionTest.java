package io.tidemark.broker.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.wire.PooledFetchRequest;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.junit.jupiter.api.Test;

class FollowerFetchSessionTest {
    private static final PartitionKey ONE = new PartitionKey(new Uuid(1, 1), 0);
    private static final PartitionKey TWO = new PartitionKey(new Uuid(1, 2), 0);
    private static final FetchPosition START = new FetchPosition(2, 1, 0, -1, 0,
            FetchReader.Follower.ALL_VERIFIED);

    private final FollowerFetchSession session = new FollowerFetchSession();

    private FetchRequestData next(Map<PartitionKey, FetchPosition> positions, List<PartitionKey> gone) {
        PooledFetchRequest request = session.begin();
        positions.forEach((key, position) -> session.add(request, key, position, 100));
        session.forget(request, gone);
        return request;
    }

    @Test
    void firstRequestHasAllPartitionsAndTheNextOnlyChanges() {
        assertThat(session.isNew()).isTrue();
        FetchRequestData first = next(Map.of(ONE, START, TWO, START), List.of());
        assertThat(first.sessionId()).isZero();
        assertThat(first.sessionEpoch()).isZero();
        assertThat(first.topics()).hasSize(2);
        session.answered(7);
        FetchRequestData second = next(Map.of(ONE, START), List.of());
        assertThat(second.sessionId()).isEqualTo(7);
        assertThat(second.sessionEpoch()).isEqualTo(1);
        assertThat(second.topics()).hasSize(1);
    }

    @Test
    void onlyPartitionsKnownToTheLeaderAreForgotten() {
        next(Map.of(ONE, START), List.of());
        session.answered(7);
        FetchRequestData second = next(Map.of(), List.of(ONE, TWO));
        assertThat(second.forgottenTopicsData()).extracting(FetchRequestData.ForgottenTopic::topicId)
                .containsExactly(ONE.topicId());
        assertThat(session.isEmpty()).isTrue();
    }

    @Test
    void withoutASessionIdEachRequestIsFull() {
        next(Map.of(ONE, START), List.of());
        session.answered(0);
        assertThat(session.isNew()).isTrue();
    }

    @Test
    void newSessionClosesTheOldOne() {
        next(Map.of(ONE, START), List.of());
        session.answered(7);
        session.end();
        FetchRequestData restarted = next(Map.of(ONE, START), List.of());
        assertThat(restarted.sessionId()).isEqualTo(7);
        assertThat(restarted.sessionEpoch()).isZero();
    }
}
