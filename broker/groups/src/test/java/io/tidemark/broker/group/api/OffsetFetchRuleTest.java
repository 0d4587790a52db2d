package io.tidemark.broker.group.api;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class OffsetFetchRuleTest {
    private static final int VERSION = 9;
    private static final GrantedRights RIGHTS = GrantedRights.of(onTopic(AclOperation.DESCRIBE, "open"),
            new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "own"));

    private final OffsetFetchRule rule = new OffsetFetchRule(new TopicNames(() -> ClusterImage.EMPTY));

    private static OffsetFetchRequestGroup requested(String group, String... topics) {
        return new OffsetFetchRequestGroup().setGroupId(group).setTopics(Stream.of(topics).map(
                each -> new OffsetFetchRequestTopics().setName(each).setPartitionIndexes(List.of(0)))
                .toList());
    }

    /** The handler's lists may be immutable. */
    private static OffsetFetchResponseData handled(String group, String... topics) {
        return new OffsetFetchResponseData()
                .setGroups(List.of(new OffsetFetchResponseGroup().setGroupId(group)
                        .setTopics(Stream.of(topics)
                                .map(each -> new OffsetFetchResponseTopics().setName(each)).toList())));
    }

    private AccessDecision.Restricted<OffsetFetchRequestData, OffsetFetchResponseData> restricted(
            OffsetFetchRequestGroup... groups) {
        if (GrantedRights.decide(rule, VERSION, new OffsetFetchRequestData().setGroups(List.of(groups)),
                RIGHTS) instanceof AccessDecision.Restricted<OffsetFetchRequestData, OffsetFetchResponseData> it)
            return it;
        throw new AssertionError("it is not restricted");
    }

    @Test
    void groupsAndTopicsAreRefusedEachForItself() {
        var decision = restricted(requested("own", "open", "secret"), requested("foreign", "open"));
        assertThat(decision.permitted().groups()).containsExactly(requested("own", "open"));
        List<OffsetFetchResponseGroup> groups = decision.completion().apply(handled("own", "open")).groups();
        assertThat(groups).extracting(OffsetFetchResponseGroup::groupId).containsExactly("own", "foreign");
        assertThat(groups.getLast().errorCode()).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED.code());
        assertThat(groups.getFirst().topics()).extracting(OffsetFetchResponseTopics::name)
                .containsExactly("open", "secret");
        assertThat(groups.getFirst().topics().getLast().partitions().getFirst().errorCode())
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @Test
    void allOffsetsOfAGroupAreThoseOfVisibleTopics() {
        var decision = restricted(new OffsetFetchRequestGroup().setGroupId("own").setTopics(null));
        assertThat(decision.completion().apply(handled("own", "open", "secret")).groups().getFirst().topics())
                .extracting(OffsetFetchResponseTopics::name).containsExactly("open");
    }
}
