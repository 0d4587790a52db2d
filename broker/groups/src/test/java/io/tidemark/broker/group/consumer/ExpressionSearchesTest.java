package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.assigned;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.id;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.joining;
import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.staying;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.member.TestTopics;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpressionSearchesTest {
    private final ConsumerGroupsFixture fixture = new ConsumerGroupsFixture(
            "group.consumer.regex.refresh.interval.ms=20000");

    @BeforeEach
    void createTopics() {
        fixture.topic("a", 1);
        fixture.topic("b", 1);
    }

    private ConsumerGroupHeartbeatResponseData subscribe(String expression) {
        return fixture.send(joining("one").setSubscribedTopicRegex(expression));
    }

    private void changeAcls(int aclId, Set<String> visible) {
        fixture.isVisible = visible::contains;
        TestTopics.replay(fixture.metadata,
                List.of(MetadataRecord.newBuilder().setAclAdded(AclAdded.newBuilder()
                        .setId(UuidValues.of(new Uuid(1, aclId))).setPrincipal("User:ann").setHost("*"))
                        .build()));
    }

    @Test
    void theSubscriptionFollowsAclsThatChangeLater() {
        changeAcls(1, Set.of("a"));
        assertThat(assigned(subscribe("[ab]"))).containsOnlyKeys(id("a"));

        changeAcls(2, Set.of("a", "b"));
        assertThat(assigned(fixture.send(staying("one", 2)))).containsOnlyKeys(id("a"), id("b"));

        changeAcls(3, Set.of("b"));
        assertThat(assigned(fixture.send(staying("one", 3)))).containsOnlyKeys(id("b"));
    }

    @Test
    void aResultIsRefreshedWithTheRightsOfAPresentMember() {
        fixture.isVisible = "a"::equals;
        subscribe("[ab]");
        fixture.isVisible = _ -> true;

        fixture.machine.passMs(20_000);

        assertThat(assigned(fixture.send(staying("one", 2)))).containsOnlyKeys(id("a"), id("b"));
    }

    @Test
    void aLongExpressionIsMatchedInSeveralSteps() {
        IntStream.range(0, 100).forEach(each -> fixture.topic("other" + each, 1));
        String expression = IntStream.range(0, 1_000)
                .mapToObj(each -> "(^prod\\.billing\\.s" + each + "\\..*)|")
                .collect(Collectors.joining("", "", "b"));

        assertThat(assigned(subscribe(expression))).containsOnlyKeys(id("b"));
    }

    @Test
    void theRefusalOfALongExpressionFitsIntoTheResponse() {
        ConsumerGroupHeartbeatResponseData response = subscribe("a".repeat(Short.MAX_VALUE - 1) + "[");

        assertThat(response.errorCode()).isEqualTo(Errors.INVALID_REGULAR_EXPRESSION.code());
        assertThat(response.errorMessage()).hasSizeLessThan(Short.MAX_VALUE).endsWith("missing closing ].");
    }

    @Test
    void anExpressionThatIsTooComplexIsRefused() {
        assertThat(subscribe("((a{1000}){1000}){1000}").errorCode())
                .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION.code());
        assertThat(subscribe("a" + "(b?){1000}".repeat(49)).errorCode())
                .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION.code());
    }
}
