package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.junit.jupiter.api.Test;

/** Tests the sentences for users who lack a right. */
class RequestedRightTest {
    private static final String ANN = "User:ann";

    private final RequestedRight requested = new RequestedRight();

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
