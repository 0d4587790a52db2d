package io.tidemark.broker.access;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.CLUSTER_ACTION;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.Acls;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.audit.AuditSink;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.system.SystemClock;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class DeadLetterRightsTest {
    private static final String ANN = "User:ann";
    private static final String LETTERS = lettersOf("payroll");

    private ClusterImage image = ClusterImage.EMPTY;
    private AccessControl control = control(false);

    private AccessControl control(boolean allowsWithoutAcl) {
        return new AccessControl(
                StandardAuthorizer.of(new AccessSettings(Set.of(), allowsWithoutAcl), image),
                () -> image, new AuditLog(SystemClock.INSTANCE, AuditSink.NONE));
    }

    private static String lettersOf(String source) {
        return AutomaticLetterTopic.of(source, "workers").name();
    }

    private void apply(MetadataRecord record) {
        ClusterDelta delta = image.replay(List.of(record), image.endOffset() + 1);
        image = delta.after();
        control.onDelta(delta);
    }

    private void add(AclAdded.Builder acl) {
        apply(Acls.added(acl.build()));
    }

    private void deny(AclOperation operation, String topic) {
        add(Acls.allow(ANN, operation, topic).setPermissionType(AclPermissionType.DENY.code()));
    }

    /** Also checks that the operations which a response lists agree. */
    private boolean may(AclOperation operation, String topic) {
        KafkaPrincipal ann = AccessSettings.principal(ANN);
        InetAddress host = InetAddress.getLoopbackAddress();
        boolean isAllowed = control.isAllowed(ann, host,
                new AccessRight(operation, ResourceType.TOPIC, topic));
        assertThat(control.acls().orElseThrow().allowed(ann, host, 1 << operation.code(), ResourceType.TOPIC,
                topic) != 0).isEqualTo(isAllowed);
        return isAllowed;
    }

    @Test
    void aLaterDenyOnTheSourceClosesItsLettersAndTheirsToAWildcard() {
        add(Acls.allow(ANN, ALL, "*"));
        assertThat(may(READ, LETTERS)).isTrue();
        deny(ALL, "payroll");
        assertThat(List.of(READ, WRITE, DELETE)).noneMatch(each -> may(each, LETTERS));
        assertThat(may(READ, lettersOf(LETTERS))).isFalse();
        assertThat(may(READ, lettersOf("orders"))).isTrue();
    }

    @Test
    void aReaderNeedsTheRightOnBothTopics() {
        add(Acls.allow(ANN, READ, "orders"));
        assertThat(may(READ, lettersOf("orders"))).isFalse();
        add(Acls.allow(ANN, READ, "dlq.").setPatternType(PatternType.PREFIXED.code()));
        assertThat(may(READ, lettersOf("orders"))).isTrue();
        assertThat(may(READ, LETTERS)).isFalse();
        assertThat(may(READ, "dlq.payroll")).as("a topic of a user").isTrue();
    }

    @Test
    void lettersWithoutAnAclAreNotOpenIfTheirSourceHasOne() {
        control = control(true);
        add(Acls.allow("User:bob", READ, "payroll"));
        assertThat(may(READ, LETTERS)).isFalse();
        assertThat(may(READ, lettersOf("orders"))).isTrue();
    }

    @Test
    void theLettersOfALongNameFollowItsRightsAndAreClosedWithoutIt() {
        String source = "x".repeat(249);
        add(Acls.allow(ANN, READ, "*"));
        assertThat(may(READ, lettersOf(source))).isFalse();
        apply(Events.topic(new Uuid(7, 1), source));
        assertThat(may(READ, lettersOf(source))).isTrue();
        deny(READ, source);
        assertThat(may(READ, lettersOf(source))).isFalse();
    }

    @Test
    void aBrokerWritesLettersWithoutAnAclOnThem() {
        add(Acls.allow(ANN, CLUSTER_ACTION, Resource.CLUSTER_NAME)
                .setResourceType(ResourceType.CLUSTER.code()));
        assertThat(may(WRITE, LETTERS)).isTrue();
        assertThat(may(READ, LETTERS)).isFalse();
        assertThat(may(WRITE, "payroll")).isFalse();
    }
}
