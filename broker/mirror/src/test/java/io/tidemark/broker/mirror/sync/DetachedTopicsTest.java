package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DetachedTopicsTest {
    private final MetadataResponseData source = new MetadataResponseData();
    private final SyncFindings findings = new SyncFindings();
    private ClusterImage image = ClusterImage.EMPTY
            .replay(MetadataRecord.newBuilder().setMirrorChanged(Events.mirror("m")).build());
    private boolean allowsWithoutAcl;

    @BeforeEach
    void mirrorTopics() {
        for (String name : List.of("copied", "deleted", "promoted")) {
            Uuid id = new Uuid(1, name.length());
            image = image.replay(Events.topic(id, name))
                    .replay(Events.mirrored(id, "m", name.equals("promoted")));
            if (!name.equals("deleted"))
                source.topics().add(new MetadataResponseTopic().setName(name));
        }
    }

    @Test
    void aDenyOutlivesTheOriginalOfItsTopic() {
        assertThat(wanted(Set.of(), deny("copied"), deny("deleted"), allow("deleted"), deny("del"),
                prefixed(deny("cop")), prefixed(deny("pro"))))
                .containsExactly(deny("deleted"), prefixed(deny("pro")));
        assertThat(findings.toList()).hasSize(2);
    }

    @Test
    void anAllowDoesTooWhereTopicsWithoutAclsAreOpen() {
        allowsWithoutAcl = true;
        assertThat(wanted(Set.of(), allow("copied"), allow("deleted"))).containsExactly(allow("deleted"));
    }

    @Test
    void shuttingWritersOutAtTheSourceLeavesAPromotedTopicAlone() {
        assertThat(wanted(Set.of(deny("promoted"), deny("copied")), allow("promoted")))
                .containsExactly(deny("copied"), allow("promoted"));
    }

    @Test
    void aSourceThatHasLostAllTopicsRemovesNothing() {
        source.topics().clear();
        assertThat(wanted(Set.of(allow("*")), allow("*"))).containsExactly(allow("*"));
        assertThatThrownBy(() -> wanted(Set.of(), allow("*"))).hasMessageContaining("lost its metadata");
    }

    private Set<AclAdded> wanted(Set<AclAdded> atSource, AclAdded... copied) {
        return new DetachedTopics(image, "m", source).wantedAcls(atSource, List.of(copied), allowsWithoutAcl,
                findings);
    }

    private static AclAdded allow(String topic) {
        return AclAdded.newBuilder().setResourceType(ResourceType.TOPIC.code()).setResourceName(topic)
                .setPatternType(PatternType.LITERAL.code()).setPermissionType(AclPermissionType.ALLOW.code())
                .build();
    }

    private static AclAdded deny(String topic) {
        return allow(topic).toBuilder().setPermissionType(AclPermissionType.DENY.code()).build();
    }

    private static AclAdded prefixed(AclAdded acl) {
        return acl.toBuilder().setPatternType(PatternType.PREFIXED.code()).build();
    }
}
