package io.tidemark.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Acls;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.sim.SimulatedClock;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AuditTopicRightsTest {
    private static final NodeConfig CONFIG = NodeConfigs.of("allow.everyone.if.no.acl.found=true",
            "super.users=User:root",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");

    private ClusterImage image = ClusterImage.EMPTY;

    @BeforeEach
    void grantTheBrokers() {
        add(Acls.allow("User:node", AclOperation.CLUSTER_ACTION, Resource.CLUSTER_NAME)
                .setResourceType(ResourceType.CLUSTER.code()));
    }

    private void add(AclAdded.Builder acl) {
        image = image.replay(Acls.added(acl.build()));
    }

    private List<AclOperation> rightsOf(String user) {
        Authorization authorization = Authorization.of(CONFIG, () -> image, new SimulatedClock());
        return Stream.of(AclOperation.DESCRIBE, AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE,
                AclOperation.ALTER_CONFIGS)
                .filter(each -> authorization.isAllowed(new KafkaPrincipal("User", user),
                        InetAddress.getLoopbackAddress(),
                        new AccessRight(each, ResourceType.TOPIC, AuditTopic.NAME)))
                .toList();
    }

    @Test
    void neitherTheLackOfAclsNorAWildcardNorAPrefixOpensTheTrail() {
        assertThat(rightsOf("ann")).isEmpty();

        add(Acls.allow("User:ann", AclOperation.ALL, "*"));
        add(Acls.allow("User:*", AclOperation.ALL, "__").setPatternType(PatternType.PREFIXED.code()));

        assertThat(rightsOf("ann")).containsExactly(AclOperation.DESCRIBE);
    }

    @Test
    void anAclWithItsNameGivesAllButWriteUnlessAWildcardDenies() {
        add(Acls.allow("User:ann", AclOperation.ALL, AuditTopic.NAME));
        add(Acls.allow("User:ann", AclOperation.DELETE, "*")
                .setPermissionType(AclPermissionType.DENY.code()));

        assertThat(rightsOf("ann")).containsExactly(AclOperation.DESCRIBE, AclOperation.READ,
                AclOperation.ALTER_CONFIGS);
    }

    @Test
    void brokersNeedNoAcl() {
        assertThat(rightsOf("node")).containsExactly(AclOperation.DESCRIBE, AclOperation.READ,
                AclOperation.WRITE);
    }

    @Test
    void aRestoredOrUndeletedTrailGetsNoFurtherReadersByItsNewName() {
        add(Acls.allow("User:ann", AclOperation.READ, "*"));
        assertThat(TopicReaders.areAddedByRenaming(AuditTopic.NAME, "old-trail", image, CONFIG)).isTrue();

        add(Acls.allow("User:ann", AclOperation.READ, AuditTopic.NAME));
        assertThat(TopicReaders.areAddedByRenaming(AuditTopic.NAME, "old-trail", image, CONFIG)).isFalse();
    }
}
