package io.tidemark.common.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandardAuthorizerTest {
    private static final KafkaPrincipal ANN = user("ann");
    private static final InetAddress HOST = InetAddress.ofLiteral("10.1.2.3");
    private static final AccessSettings STRICT = new AccessSettings(Set.of(user("root")), false);
    private static final AccessSettings OPEN = new AccessSettings(Set.of(), true);

    private static final List<String> NAMES = List.of("*", "a", "ab", "abc", "abd", "b", "ba", "c");
    private static final List<String> PRINCIPALS = List.of("User:*", "User:ann", "User:bob", "Group:ann");
    private static final List<String> HOSTS = List.of("*", "*", "10.1.2.3", "10.1.0.0/16", "10.2.0.0/16",
            "10.1.2.4");
    private static final List<AclOperation> OPERATIONS = List.of(AclOperation.ALL, AclOperation.READ,
            AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.ALTER_CONFIGS,
            AclOperation.DESCRIBE_CONFIGS);
    /** The bits of Read to TwoPhaseCommit. */
    private static final int ALL_BITS = 0xFFF8;
    private static final List<ResourceType> TYPES = List.of(ResourceType.TOPIC, ResourceType.GROUP);

    /** ACLs come and go in random batches; after each the decisions are those of the model. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void decidesAsTheModelDoes(long seed) {
        Random random = new Random(seed);
        AccessSettings settings = seed % 2 == 0 ? STRICT : OPEN;
        ClusterImage image = ClusterImage.EMPTY;
        StandardAuthorizer authorizer = StandardAuthorizer.of(settings, image);
        for (int step = 0; step < 60; step++) {
            ClusterDelta delta = image.replay(randomChanges(random, image), image.endOffset() + 1);
            image = delta.after();
            authorizer = authorizer.after(delta);
            ModelAuthorizer model = new ModelAuthorizer(settings, List.copyOf(image.access().acls()));
            for (int i = 0; i < 100; i++)
                compare(random, authorizer, model);
        }
        assertThat(image.access().acls()).isNotEmpty();
    }

    private static List<MetadataRecord> randomChanges(Random random, ClusterImage image) {
        List<MetadataRecord> records = new ArrayList<>();
        image.access().acls().stream().filter(_ -> random.nextInt(8) == 0).map(Acls::removed)
                .forEach(records::add);
        for (int i = random.nextInt(4); i > 0; i--)
            records.add(Acls.added(randomAcl(random)));
        return records;
    }

    private static AclAdded randomAcl(Random random) {
        boolean isPrefix = random.nextInt(3) == 0;
        boolean isDenied = random.nextInt(4) == 0;
        return Acls.allow(pick(random, PRINCIPALS), pick(random, OPERATIONS), pick(random, NAMES))
                .setPatternType((isPrefix ? PatternType.PREFIXED : PatternType.LITERAL).code())
                .setResourceType(pick(random, TYPES).code()).setHost(pick(random, HOSTS))
                .setPermissionType((isDenied ? AclPermissionType.DENY : AclPermissionType.ALLOW).code())
                .build();
    }

    private static void compare(Random random, Authorizer authorizer, Authorizer model) {
        KafkaPrincipal principal = user(pick(random, List.of("ann", "bob", "root", "eve")));
        InetAddress host = InetAddress.ofLiteral(pick(random, List.of("10.1.2.3", "10.2.2.3", "::1")));
        AclOperation operation = pick(random, OPERATIONS.subList(1, OPERATIONS.size()));
        ResourceType type = pick(random, TYPES);
        String name = pick(random, NAMES);
        assertThat(authorizer.isAllowed(principal, host, operation, type, name))
                .as("%s from %s: %s %s %s by %s", principal, host, operation, type, name, model)
                .isEqualTo(model.isAllowed(principal, host, operation, type, name));
        assertThat(authorizer.isAllowedOnAny(principal, host, operation, type))
                .as("%s from %s: %s any %s by %s", principal, host, operation, type, model)
                .isEqualTo(model.isAllowedOnAny(principal, host, operation, type));
        assertThat(authorizer.allowed(principal, host, ALL_BITS, type, name))
                .isEqualTo(model.allowed(principal, host, ALL_BITS, type, name));
    }

    private static <T> T pick(Random random, List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    @ParameterizedTest
    @CsvSource({"10.1.2.3, true", "10.1.2.4, false", "10.1.0.0/16, true", "10.1.2.0/31, false",
        "10.1.2.2/31, true",
        "10.9.9.9/0, true", "10.1.2.3/33, false", "10.1.2.3/-1, false", "10.1.2.3/, false", "10.1/16, false",
        "::/0, false", "::ffff:10.1.2.0/120, false", "some.host, false", "some.host/8, false", "*, true"})
    void anAclIsForAnAddressOrARangeOfThem(String hosts, boolean isAllowed) {
        assertThat(mayRead(Acls.allow("User:ann", AclOperation.READ, "t").setHost(hosts), HOST))
                .isEqualTo(isAllowed);
    }

    @ParameterizedTest
    @CsvSource({"2001:db8::1, true", "2001:db8:0:0:0:0:0:1, true", "2001:db8::/32, true",
        "2001:db9::/32, false",
        "2001:db8::/129, false", "10.0.0.0/0, false"})
    void addressesOfVersion6HaveRangesToo(String hosts, boolean isAllowed) {
        assertThat(mayRead(Acls.allow("User:ann", AclOperation.READ, "t").setHost(hosts),
                InetAddress.ofLiteral("2001:db8::1"))).isEqualTo(isAllowed);
    }

    private static boolean mayRead(AclAdded.Builder acl, InetAddress host) {
        return authorizer(STRICT, acl).isAllowed(ANN, host, AclOperation.READ, ResourceType.TOPIC, "t");
    }

    /** KIP-679: a right to a topic is of no use where each of its names is denied. */
    @Test
    void aRightToAnyTopicIsOneThatNoDenialCovers() {
        assertThat(mayWriteAny(Acls.allow("User:ann", AclOperation.WRITE, "t"))).isTrue();
        assertThat(mayWriteAny(Acls.allow("User:ann", AclOperation.WRITE, "t"),
                Acls.deny("User:*", AclOperation.WRITE, "t"))).isFalse();
        assertThat(mayWriteAny(Acls.allow("User:ann", AclOperation.WRITE, "team-a"),
                Acls.deny("User:ann", AclOperation.WRITE, "team")
                        .setPatternType(PatternType.PREFIXED.code())))
                .isFalse();
        assertThat(mayWriteAny(Acls.allow("User:ann", AclOperation.WRITE, "*"),
                Acls.deny("User:ann", AclOperation.WRITE, "t"))).isTrue();
        assertThat(mayWriteAny(Acls.allow("User:ann", AclOperation.READ, "t"))).isFalse();
    }

    private static boolean mayWriteAny(AclAdded.Builder... acls) {
        return authorizer(STRICT, acls).isAllowedOnAny(ANN, HOST, AclOperation.WRITE, ResourceType.TOPIC);
    }

    /** An ACL of a newer version neither allows nor denies anything here. */
    @Test
    void unknownOperationsAreIgnored() {
        StandardAuthorizer authorizer = authorizer(STRICT, Acls.allow("User:ann", AclOperation.READ, "t"),
                Acls.deny("User:ann", AclOperation.READ, "t").setOperation(AclOperation.READ.code() + 32),
                Acls.allow("User:ann", AclOperation.WRITE, "t").setPermissionType(99));
        assertThat(authorizer.isAllowed(ANN, HOST, AclOperation.READ, ResourceType.TOPIC, "t")).isTrue();
        assertThat(authorizer.isAllowed(ANN, HOST, AclOperation.WRITE, ResourceType.TOPIC, "t")).isFalse();
    }

    @Test
    void aDeltaWithoutAclsKeepsTheAuthorizer() {
        StandardAuthorizer authorizer = authorizer(STRICT, Acls.allow("User:ann", AclOperation.READ, "t"));
        assertThat(authorizer.after(ClusterImage.EMPTY.replay(List.of(), 1))).isSameAs(authorizer);
    }

    private static StandardAuthorizer authorizer(AccessSettings settings, AclAdded.Builder... acls) {
        List<MetadataRecord> records = new ArrayList<>();
        for (AclAdded.Builder each : acls)
            records.add(Acls.added(each.build()));
        return StandardAuthorizer.of(settings, ClusterImage.EMPTY.replay(records, 1).after());
    }

    private static KafkaPrincipal user(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }
}
