package io.tidemark.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.access.AccessRight;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class NotingAdminTest {
    private final RequestedRight requested = new RequestedRight();
    private final KafkaException failure = new KafkaException("of the client");
    private final Admin admin = NotingAdmin.wrap((Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class}, (_, _, _) -> {
                throw failure;
            }), requested);

    private String missingFor(ThrowingCallable request, AuthorizationException refusal) {
        assertThatThrownBy(request).isSameAs(failure);
        return requested.missing(refusal, "User:ann");
    }

    private static String message(AclOperation operation, ResourceType type, String name) {
        return new AccessRight(operation, type, name).missingFor("User:ann");
    }

    @Test
    void theTablesNameMethodsOfTheClient() {
        assertThat(Stream.of(Admin.class.getMethods()).map(Method::getName))
                .containsAll(NotingAdmin.ON_ARGUMENT.keySet()).containsAll(NotingAdmin.ON_CLUSTER.keySet());
    }

    @Test
    void aRefusalNamesTheTopicsOfTheRequest() {
        AuthorizationException refusal = new TopicAuthorizationException("refused");
        assertThat(missingFor(() -> admin.createTopics(List.of(new NewTopic("a", 1, (short) 1))), refusal))
                .isEqualTo(message(AclOperation.CREATE, ResourceType.TOPIC, "a"));
        assertThat(missingFor(() -> admin.deleteTopics(TopicCollection.ofTopicNames(List.of("c", "b"))),
                refusal))
                .isEqualTo(message(AclOperation.DELETE, ResourceType.TOPIC, "b, c"));
        assertThat(missingFor(() -> admin.listOffsets(Map.of(new TopicPartition("d", 0), OffsetSpec.latest(),
                new TopicPartition("d", 1), OffsetSpec.latest())), refusal))
                .isEqualTo(message(AclOperation.DESCRIBE, ResourceType.TOPIC, "d"));
        assertThat(missingFor(
                () -> admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "e"))),
                refusal))
                .isEqualTo(message(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, "e"));
    }

    @Test
    void aRefusalNamesTheGroupOrTheCluster() {
        assertThat(missingFor(() -> admin.alterConsumerGroupOffsets("billing", Map.of()),
                new GroupAuthorizationException("refused")))
                .isEqualTo(message(AclOperation.READ, ResourceType.GROUP, "billing"));
        assertThat(missingFor(admin::listConfigResources, new ClusterAuthorizationException("refused")))
                .isEqualTo(
                        message(AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, Resource.CLUSTER_NAME));
    }
}
