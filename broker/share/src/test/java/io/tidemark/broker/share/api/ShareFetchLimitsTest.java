package io.tidemark.broker.share.api;

import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.quota.QuotaKind;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the sizes, quotas, rights and features that restrict a share consumer. */
class ShareFetchLimitsTest extends ShareFetchFixture {
    @Test
    void onlyTheFirstBatchExceedsTheSizeOfAResponse() throws Exception {
        beginWithTwoPartitions(0, 0);
        assertThat(acquired(fetch(request("one", 1).setMaxBytes(records(T0, T0).sizeInBytes() + 1))))
                .containsExactly("0-1 x 1");
    }

    @Test
    void aConsumerAboveItsQuotaIsDelayedWhileItHoldsNoRecords() throws Exception {
        produce(2);
        broker.limitClients(QuotaKind.CONSUMED_BYTES, 1);
        ShareFetchResponseData first = fetch(request("one", 0));
        assertThat(acquired(first)).containsExactly("0-1 x 1");
        assertThat(first.throttleTimeMs()).isZero();

        ShareFetchResponseData second = fetch(request("one", 1, said(0, 1, ACCEPT)));
        assertThat(acquired(second)).isEmpty();
        assertThat(only(second).acknowledgeErrorCode()).isZero();
        assertThat(second.throttleTimeMs()).isPositive();

        ShareFetchResponseData again = broker.sendAndReceive(ApiKeys.SHARE_FETCH, VERSION, request("two", 0));
        assertThat(acquired(again)).as("on a new connection").isEmpty();
    }

    @Test
    void fetchesCountTowardsTheQuotaOnRequestTime() throws Exception {
        broker.limitClients(QuotaKind.REQUEST_TIME, 0.000_01);
        assertThat(fetch(request("one", 0).setMaxWaitMs(0)).throttleTimeMs()).isEqualTo(1_000);
    }

    @Test
    void aRevokedTopicIsRefusedInEachResponseAndComesBackWithItsRight() throws Exception {
        produce(1);
        fetch(request("one", 0));
        shares.unreadableTopics.add("t");
        // Requests that fail as a whole must not make the check forget the topic.
        assertThat(error(fetch(forgetting("one", 7)))).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(error(fetch(request("one", 0).setShareAcquireMode((byte) 9))))
                .isEqualTo(Errors.INVALID_REQUEST);

        short denied = Errors.TOPIC_AUTHORIZATION_FAILED.code();
        assertThat(only(fetch(request("one", 1, said(0, 1, ACCEPT)))).acknowledgeErrorCode())
                .isEqualTo(denied);
        ShareFetchResponseData refused = fetch(request("one", 2));
        assertThat(only(refused).errorCode()).isEqualTo(denied);
        assertThat(only(refused).records().sizeInBytes()).isZero();

        shares.unreadableTopics.clear();
        assertThat(acquired(fetch(request("one", 3)))).containsExactly("0-1 x 2");
    }

    @Test
    void aChangeOfRightsEndsTheWait() throws Exception {
        send(client, request("one", 0));
        SharePartitionId partition = new SharePartitionId("group", id, 0);
        Waits.until("the fetch waits", () -> shares.states.state(partition).startOffset() == 0);
        shares.sessions().onAccessChanged();
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).isEmpty();
    }

    @Test
    void aSessionCannotCollectPartitionsThatDoNotExist() throws Exception {
        int half = ShareFetchApi.MAX_UNKNOWN_PARTITIONS / 2 + 1;
        List<Errors> errors = new ArrayList<>();
        for (int epoch = 0; epoch < 3; epoch++) {
            FetchTopic unknown = new FetchTopic().setTopicId(new Uuid(5, epoch));
            for (int i = 0; i < half; i++)
                unknown.partitions().add(new FetchPartition().setPartitionIndex(i));
            ShareFetchRequestData request = request("one", epoch).setMaxWaitMs(0);
            request.topics().add(unknown);
            errors.add(error(fetch(request)));
        }
        assertThat(errors).containsExactly(Errors.NONE, Errors.SHARE_SESSION_LIMIT_REACHED,
                Errors.SHARE_SESSION_NOT_FOUND);
    }

    @Test
    void sessionsAreRefusedWithoutTheFeature() throws Exception {
        produce(1);
        fetch(request("one", 0));
        broker.setShareVersion(0);
        assertThat(error(fetch(request("one", 1).setMaxWaitMs(0)))).isEqualTo(Errors.UNSUPPORTED_VERSION);
        ShareAcknowledgeResponseData acknowledged = broker.sendAndReceive(ApiKeys.SHARE_ACKNOWLEDGE, VERSION,
                new ShareAcknowledgeRequestData().setGroupId("group").setMemberId("one")
                        .setShareSessionEpoch(1));
        assertThat(acknowledged.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
    }

    @Test
    void aStuckBrokerRefusesThePartitionsThatItHasLost() throws Exception {
        broker.reassign(id, List.of(TestBroker.OTHER, TestBroker.SELF));
        broker.blockShard();
        try (RawClient late = broker.connect()) {
            late.send(broker.frame(ApiKeys.SHARE_FETCH, VERSION, request("m", 0)));
            ShareFetchResponseData fetched = broker.receive(late, ApiKeys.SHARE_FETCH, VERSION);
            assertThat(fetched.responses().iterator().next().partitions().getFirst().errorCode())
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        }
    }
}
