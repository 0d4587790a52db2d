package io.tidemark.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.Randomness;
import io.tidemark.sim.SeededRandomness;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class TopicReadersTest {
    /** Compares with the authorizer itself, for random ACLs. */
    @Test
    void aNameIsAcceptedOnlyIfNobodyGainsTheRightToRead() {
        Randomness random = new SeededRandomness(1);
        int accepted = 0;
        for (int round = 0; round < 2_000; round++) {
            ClusterImage image = ClusterImage.EMPTY;
            for (int i = random.nextInt(6); i > 0; i--)
                image = image.replay(Events.record().setAclAdded(acl(random, i)).build());
            boolean isOpen = round % 2 == 0;
            TopicReaders old = TopicReaders.of("a.old", image.access().acls(), isOpen);
            assertThat(old.areAmong(old)).isTrue();
            if (TopicReaders.of("a.new", image.access().acls(), isOpen).areAmong(old)) {
                StandardAuthorizer authorizer = StandardAuthorizer.of(new AccessSettings(Set.of(), isOpen),
                        image);
                assertThat(readers(authorizer, "a.new")).isSubsetOf(readers(authorizer, "a.old"));
                accepted++;
            }
        }
        assertThat(accepted).isBetween(1_000, 1_900);
    }

    @Test
    void deadLettersUnderAnotherNameStayClosedToThoseWhoMayNotReadTheirSource() {
        NodeConfig config = NodeConfigs
                .of("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        ClusterImage image = ClusterImage.EMPTY.replay(read(1, "*", AclPermissionType.ALLOW))
                .replay(read(2, "payroll", AclPermissionType.DENY));

        assertThat(TopicReaders.areAddedByRenaming(AutomaticLetterTopic.of("payroll", "g").name(), "copy",
                image, config)).isTrue();
        assertThat(TopicReaders.areAddedByRenaming(AutomaticLetterTopic.of("clicks", "g").name(), "copy",
                image, config)).isFalse();
    }

    private static MetadataRecord read(int number, String topic, AclPermissionType permission) {
        return Events.record().setAclAdded(AclAdded.newBuilder().setId(UuidValues.of(new Uuid(1, number)))
                .setResourceType(ResourceType.TOPIC.code()).setResourceName(topic)
                .setPatternType(PatternType.LITERAL.code()).setPrincipal("User:ann").setHost("*")
                .setOperation(AclOperation.READ.code()).setPermissionType(permission.code())).build();
    }

    private static AclAdded.Builder acl(Randomness random, int number) {
        String name = any(random, List.of("a.old", "a.new", "*", "a.", "a.n"));
        return AclAdded.newBuilder().setId(UuidValues.of(new Uuid(1, number)))
                .setResourceType(ResourceType.TOPIC.code())
                .setResourceName(name)
                .setPatternType(("a.n".startsWith(name) ? PatternType.PREFIXED : PatternType.LITERAL).code())
                .setPrincipal(any(random, List.of("User:ann", "User:bob", "User:*")))
                .setHost(any(random, List.of("*", "127.0.0.1")))
                .setOperation(
                        any(random, List.of(AclOperation.READ, AclOperation.ALL, AclOperation.WRITE)).code())
                .setPermissionType(
                        any(random, List.of(AclPermissionType.ALLOW, AclPermissionType.DENY)).code());
    }

    private static <T> T any(Randomness random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static List<String> readers(StandardAuthorizer authorizer, String topic) {
        return Stream.of("ann", "bob", "eve").flatMap(user -> Stream.of("127.0.0.1", "127.0.0.2")
                .filter(host -> authorizer.isAllowed(AccessSettings.principal(user),
                        InetAddress.ofLiteral(host), AclOperation.READ, ResourceType.TOPIC, topic))
                .map(host -> user + "@" + host)).toList();
    }
}
