package io.tidemark.broker.group.api;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class DescribedGroupsRulesTest {
    private static final int VERSION = 1;
    private static final GrantedRights RIGHTS = GrantedRights.of(onTopic(AclOperation.DESCRIBE, "open"),
            new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "own"),
            new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "curious"));

    private static DescribedGroup described(String group, String topic) {
        return new DescribedGroup().setGroupId(group).setGroupState("Stable")
                .setMembers(List.of(new Member().setMemberId("m").setSubscribedTopicNames(List.of(topic))));
    }

    @Test
    void aGroupIsDescribedToThoseWhoMayKnowItAndItsTopics() {
        AccessRule<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> rule = ShareGroupDescribeApi.RULE;
        var decision = GrantedRights.decide(rule, VERSION,
                new ShareGroupDescribeRequestData().setGroupIds(List.of("own", "curious", "foreign"))
                        .setIncludeAuthorizedOperations(true),
                RIGHTS);
        if (!(decision instanceof AccessDecision.Restricted<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> it))
            throw new AssertionError("it is not restricted");
        assertThat(it.permitted().groupIds()).containsExactly("own", "curious");
        List<DescribedGroup> groups = it.completion().apply(new ShareGroupDescribeResponseData()
                .setGroups(List.of(described("own", "open"), described("curious", "secret")))).groups();
        assertThat(groups).extracting(DescribedGroup::groupId).containsExactly("own", "curious", "foreign");
        assertThat(groups).extracting(each -> Errors.forCode(each.errorCode())).containsExactly(Errors.NONE,
                Errors.TOPIC_AUTHORIZATION_FAILED, Errors.GROUP_AUTHORIZATION_FAILED);
        assertThat(groups).extracting(each -> each.members().size()).containsExactly(1, 0, 0);
        assertThat(groups.getFirst().authorizedOperations()).isPositive();
    }
}
