package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.system.SystemClock;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the sentences for users who lack a right. */
class RequestedRightTest {
    private static final String ANN = "User:ann";

    private final RequestedRight requested = new RequestedRight();
    private final SentChanges changes = new SentChanges(SystemClock.INSTANCE, Long.MAX_VALUE);

    @Test
    void theServersOwnSentenceIsShown() {
        requested.note(AclOperation.DESCRIBE, () -> List.of("other"));
        assertThat(requested.missing(new TopicAuthorizationException("User:ann may not Alter topic orders"),
                ANN))
                .isEqualTo("User:ann may not Alter topic orders");
    }

    @Test
    void withoutOneTheRequestTellsTheRight() {
        requested.note(AclOperation.DESCRIBE, () -> List.of("orders"));
        assertThat(requested.missing(new TopicAuthorizationException("Topic authorization failed."), ANN))
                .isEqualTo("User:ann may not Describe topic orders");
        requested.note(AclOperation.DELETE, () -> List.of("orders"));
        assertThat(requested.missing(new TopicAuthorizationException("Topic authorization failed."), ANN))
                .isEqualTo("User:ann may not Delete topic orders");
        requested.note(AclOperation.DESCRIBE, () -> List.of());
        assertThat(requested.missing(new ClusterAuthorizationException("Cluster authorization failed."), ANN))
                .isEqualTo("User:ann may not Describe the cluster");
    }

    @Test
    void anAdminClientNotesEachRequestWithItsResources() {
        Admin admin = requested.noting(admin(() -> null), changes);
        TopicAuthorizationException ofTopic = new TopicAuthorizationException("Topic authorization failed.");

        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)));
        assertThat(requested.missing(ofTopic, ANN)).isEqualTo("User:ann may not Create topic orders");
        admin.deleteTopics(TopicCollection.ofTopicNames(List.of("bills")));
        assertThat(requested.missing(ofTopic, ANN)).isEqualTo("User:ann may not Delete topic bills");
        admin.listOffsets(Map.of(new TopicPartition("a", 0), OffsetSpec.latest(), new TopicPartition("a", 1),
                OffsetSpec.latest()));
        assertThat(requested.missing(ofTopic, ANN)).isEqualTo("User:ann may not Describe topic a");
        admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "b")));
        assertThat(requested.missing(ofTopic, ANN)).isEqualTo("User:ann may not DescribeConfigs topic b");
        admin.alterConsumerGroupOffsets("billing", Map.of());
        assertThat(requested.missing(new GroupAuthorizationException("Group authorization failed."), ANN))
                .isEqualTo("User:ann may not Read group billing");
        admin.unregisterController(3);
        assertThat(requested.missing(new ClusterAuthorizationException("Cluster authorization failed."), ANN))
                .isEqualTo("User:ann may not Alter the cluster");
    }

    @Test
    void theAdminClientsOwnExceptionsAreNotWrapped() {
        Admin closed = requested.noting(admin(() -> {
            throw new IllegalStateException("closed");
        }), changes);

        assertThatThrownBy(closed::listTopics).isInstanceOf(IllegalStateException.class);
    }

    private static Admin admin(Supplier<@Nullable Object> result) {
        return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class},
                (_, _, _) -> result.get());
    }

    @Test
    void producersAndConsumersNameTheResource() {
        requested.noteClient(AclOperation.WRITE);
        requested.note(AclOperation.DESCRIBE, () -> List.of("bills"));
        assertThat(requested.missing(new TopicAuthorizationException(Set.of("orders")), ANN))
                .isEqualTo("User:ann may not Write topic orders");
        requested.noteClient(AclOperation.READ);
        assertThat(requested.missing(GroupAuthorizationException.forGroupId("billing"), ANN))
                .isEqualTo("User:ann may not Read group billing");
    }

    @Test
    void aProducersTransactionalIdIsNamed() {
        requested.noteClient(AclOperation.WRITE);
        requested.noteTransactionalId("billing");
        assertThat(requested.missing(new TransactionalIdAuthorizationException("Authorization failed."), ANN))
                .isEqualTo("User:ann may not Write transactional id billing");
    }

    @Test
    void aSentenceNamesAFewResources() {
        requested.note(AclOperation.DESCRIBE, () -> List.of("d", "a", "c", "b", "e"));
        assertThat(requested.missing(new TopicAuthorizationException("Topic authorization failed."), ANN))
                .isEqualTo("User:ann may not Describe topic a, b, c and 2 more");
    }

    @Test
    void theClientsSettingsTellItsPrincipal() {
        assertThat(new SocketTransport().principal(Map.of())).isEqualTo("User:ANONYMOUS");
        assertThat(new SocketTransport().principal(Map.of("security.protocol", "SSL")))
                .isEqualTo("This client");
        assertThat(new SocketTransport().principal(Map.of("security.protocol", "SASL_SSL", "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"x\";")))
                .isEqualTo(ANN);
    }
}
