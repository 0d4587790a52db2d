package io.tidemark.broker.api.records;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class ProduceRuleTest {
    private static final GrantedRights ON_OPEN = GrantedRights.of(onTopic(AclOperation.WRITE, "open"));
    private static final BaseRecords RECORDS = TestRequests.records(TestRequests.T0);

    private final ProduceRule rule = new ProduceRule(new TopicNames(() -> ClusterImage.EMPTY));

    private static TopicProduceData to(String topic, BaseRecords records) {
        return TestRequests.to(topic, Uuid.ZERO_UUID, TestRequests.part(0, records));
    }

    private AccessDecision<ProduceRequestData, ProduceResponseData> decide(ProduceRequestData request,
            GrantedRights rights) {
        return GrantedRights.decide(rule, TestRequests.BY_NAME_VERSION, request, rights);
    }

    private static Map<String, Errors> errors(ProduceResponseData response) {
        return response.responses().stream().collect(Collectors.toMap(TopicProduceResponse::name,
                each -> Errors.forCode(each.partitionResponses().getFirst().errorCode())));
    }

    @Test
    void permittedTopicsAreWrittenAndTheOthersRefused() {
        if (!(decide(TestRequests.produce(-1, to("open", RECORDS), to("secret", RECORDS)),
                ON_OPEN) instanceof AccessDecision.Restricted<ProduceRequestData, ProduceResponseData> restricted))
            throw new AssertionError("it is not restricted");
        assertThat(restricted.permitted()).isEqualTo(TestRequests.produce(-1, to("open", RECORDS)));
        assertThat(errors(restricted.completion().apply(new ProduceResponseData())))
                .isEqualTo(Map.of("secret", Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    /** A response would be taken for that of the next request. */
    @Test
    void aClientThatAwaitsNoResponseGetsNone() {
        assertThat(decide(TestRequests.produce(0, to("open", RECORDS), to("secret", RECORDS)), ON_OPEN))
                .isEqualTo(new AccessDecision.Unanswerable<>(TestRequests.produce(0, to("open", RECORDS))));
        assertThat(decide(TestRequests.produce(0, to("secret", RECORDS)), ON_OPEN))
                .isInstanceOf(AccessDecision.Unanswerable.class);
        assertThat(decide(TestRequests.produce(0, to("open", RECORDS)), ON_OPEN))
                .isInstanceOf(AccessDecision.Granted.class);
    }

    @Test
    void transactionalRecordsNeedARightToTheTransactionalId() {
        ProduceRequestData request = TestRequests.produce(-1, to("open", TestRequests.transactional(1, 0, 0)))
                .setTransactionalId("pay");
        if (!(decide(request,
                ON_OPEN) instanceof AccessDecision.Refused<?, ProduceResponseData>(var response)))
            throw new AssertionError("it is not refused");
        assertThat(errors(response)).isEqualTo(Map.of("open", Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
        assertThat(decide(request, GrantedRights.of(onTopic(AclOperation.WRITE, "open"),
                new AccessRight(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, "pay"))))
                .isInstanceOf(AccessDecision.Granted.class);
    }
}
