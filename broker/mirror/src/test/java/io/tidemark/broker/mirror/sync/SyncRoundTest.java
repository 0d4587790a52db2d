package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.access.Acls;
import io.tidemark.common.access.StandardAuthorizer;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorDeletion;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorRecopy;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The source has the topics "own" and "shared", and the group "app" is at offset 10 in both. */
class SyncRoundTest {
    private final SyncWorld world = new SyncWorld(0);
    private final ModelSource source = world.source;

    @BeforeEach
    void copy() {
        for (String topic : List.of("own", "shared")) {
            source.create(topic);
            source.commit("app", topic, 10);
        }
        assertThat(world.synchronize()).isEmpty();
    }

    private List<String> blocking() {
        return world.synchronize().stream().filter(each -> each.getBlocking() && !each.getPending())
                .map(each -> each.getKind() + " " + each.getName() + ": " + each.getMessage()).toList();
    }

    @Test
    void aPromotedTopicStaysDeletedAndItsNameIsFreeOfTheSourcesAcls() {
        world.promote("own");
        world.delete("own");
        source.denied.add("own");
        assertThat(world.synchronize()).isEmpty();
        assertThat(world.image.topics().topic("own")).isNull();

        world.createHere("own");
        assertThat(world.synchronize()).isEmpty();
        assertThat(world.denied()).isEmpty();
    }

    private List<String> aclNames() {
        return world.image.access().acls().stream().map(AclAdded::getResourceName).toList();
    }

    @Test
    void anAllowThatWouldOpenALocalTopicIsCopiedOnlyForTheMirrorsTopics() {
        world.createHere("shop-payroll");
        source.create("shop-orders");
        source.allowed.addAll(List.of("*", "shop-", "shop-payroll", "other-"));

        assertThat(world.synchronize()).hasSize(3)
                .allMatch(each -> !each.getBlocking() && each.getMessage().contains("shop-payroll"));
        assertThat(aclNames()).containsExactlyInAnyOrder("own", "shared", "shop-orders", "other-");

        source.allowed.clear();
        world.synchronize();
        assertThat(aclNames()).isEmpty();
    }

    @Test
    void neitherTheAuditTrailNorItsReadersAreCopied() {
        source.create(AuditTopic.NAME);
        source.allowed.add(AuditTopic.NAME);

        assertThat(world.synchronize()).isEmpty();
        assertThat(world.image.topics().topic(AuditTopic.NAME)).isNull();
        assertThat(aclNames()).isEmpty();
    }

    @Test
    void aCopiedWildcardIsWithdrawnWhenALocalTopicAppears() {
        source.allowed.add("*");
        assertThat(world.synchronize()).isEmpty();
        assertThat(aclNames()).containsExactly("*");

        world.createHere("payroll");
        world.synchronize();
        assertThat(aclNames()).containsExactlyInAnyOrder("own", "shared");
    }

    @Test
    void aCopiedWildcardStaysForApplicationsThatHaveMoved() {
        source.allowed.add("*");
        world.synchronize();
        world.promote("own");
        world.createHere("own-changelog");

        assertThat(world.synchronize()).singleElement()
                .matches(each -> each.getMessage().contains("own-changelog"));
        assertThat(aclNames()).containsExactly("*");
    }

    @Test
    void aCopiedAllowOpensNoLocalTopicEvenBeforeTheNextRound() {
        source.allowed.addAll(List.of("*", "pay-", "pay-roll"));
        AccessSettings settings = new AccessSettings(Set.of(), false);
        StandardAuthorizer authorizer = StandardAuthorizer.of(settings, world.image);
        ClusterImage before = world.image;
        world.synchronize();
        world.createHere("pay-roll");

        authorizer = authorizer.after(ClusterDelta.between(before, world.image));
        assertThat(writable(authorizer)).containsExactly("own", "shared");
        assertThat(writable(StandardAuthorizer.of(settings, world.image))).containsExactly("own", "shared");

        before = world.image;
        world.promote("own");
        assertThat(writable(authorizer.after(ClusterDelta.between(before, world.image))))
                .contains("own-changelog");
    }

    private static List<String> writable(StandardAuthorizer authorizer) {
        return Stream.of("own", "shared", "pay-roll", "own-changelog")
                .filter(each -> authorizer.isAllowed(new KafkaPrincipal("User", "ann"),
                        InetAddress.getLoopbackAddress(), AclOperation.WRITE, ResourceType.TOPIC, each))
                .toList();
    }

    private void allowAllButTopics() {
        source.allowedOthers.putAll(Map.of(ResourceType.GROUP, "*", ResourceType.TRANSACTIONAL_ID, "*",
                ResourceType.CLUSTER, "kafka-cluster"));
        assertThat(world.synchronize()).isEmpty();
        assertThat(aclNames()).containsExactlyInAnyOrder("*", "*", "kafka-cluster");
    }

    @Test
    void besideLocalTopicsOnlyTheSourcesGroupsAndTransactionalIdsAreOpened() {
        allowAllButTopics();
        source.commit("*", "own", 1);
        source.commit("excluded", "own", 1);
        world.createHere("payroll");

        assertThat(world.synchronize()).hasSize(3).noneMatch(MirrorFinding::getBlocking);
        assertThat(aclNames()).containsExactlyInAnyOrder("app", "writer");

        world.promote("own");
        source.offsets.clear();
        world.synchronize();
        assertThat(aclNames()).as("of a group that has moved").containsExactlyInAnyOrder("app", "writer");

        source.allowedOthers.clear();
        world.synchronize();
        assertThat(aclNames()).isEmpty();
    }

    @Test
    void aGroupThatALocalAclNamesIsNotOpened() {
        source.allowedOthers.put(ResourceType.GROUP, "*");
        world.commit(List.of(Acls.added(Acls.allow("User:bi", AclOperation.READ, "reports")
                .setResourceType(ResourceType.GROUP.code()).build())));

        world.synchronize();
        assertThat(aclNames()).containsExactlyInAnyOrder("reports", "app");
    }

    @Test
    void patternsOnGroupsStayForApplicationsThatHaveMoved() {
        allowAllButTopics();
        world.promote("own");
        world.createHere("own-changelog");

        world.synchronize();
        assertThat(aclNames()).containsExactlyInAnyOrder("*", "*", "kafka-cluster");
    }

    @Test
    void aMirrorThatIsGivenUpLeavesNoPatternBehind() {
        source.allowed.addAll(List.of("*", "own"));
        source.allowedOthers.put(ResourceType.CLUSTER, "kafka-cluster");
        world.synchronize();
        world.commit(List.of(
                Events.record().setMirrorChanged(world.worker.mirror().toBuilder().setPaused(true)).build()));
        List.of("own", "shared").forEach(world::delete);

        assertThat(world.change(MirrorChange.newBuilder().setDelete(MirrorDeletion.getDefaultInstance()))
                .getErrorMessage()).isEmpty();
        assertThat(aclNames()).containsExactly("own");
    }

    @Test
    void noTopicIsCopiedWhileOnlySomeBrokersEnforceItsAcls() {
        world.commit(List.of(Events.registeredWith(8, 800),
                Events.registeredWith(9, 900, "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER)));
        source.create("secret");
        source.allowed.add("secret");

        assertThat(blocking()).anyMatch(each -> each.contains("ignore the ACLs: 8."));
        assertThat(world.image.topics().topic("secret")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"own|shared, '', own shared", ".*, x, own shared", "own|shop-.*, '', own shared shop-",
        "(own|shop-.*|a)b, '', own shared", "shop\\..*, '', own shared", ".*, '', * shop-"})
    void aPatternIsCopiedOnlyIfTheMirrorTakesAllItsNames(String topics, String excluded, String expected) {
        Set<AclAdded> acls = Set.of(allow("*", PatternType.LITERAL), allow("shop-", PatternType.PREFIXED));
        MirrorChanged mirror = world.worker.mirror().toBuilder().setTopics(topics).setExcludedTopics(excluded)
                .build();

        assertThat(new AclConfinement(world.image, mirror, new MetadataResponseData(), _ -> new TreeSet<>())
                .confine(acls,
                        new SyncFindings()))
                .map(AclAdded::getResourceName)
                .containsExactlyInAnyOrder(expected.split(" "));
    }

    private static AclAdded allow(String name, PatternType pattern) {
        return AclAdded.newBuilder().setResourceType(ResourceType.TOPIC.code()).setResourceName(name)
                .setPatternType(pattern.code()).setPermissionType(AclPermissionType.ALLOW.code()).build();
    }

    @Test
    void aGroupThatHasMovedKeepsItsOffsetsAlsoUnderAnotherCoordinator() {
        for (long offset : List.of(900L, 3L)) {
            world.commit("app", "shared", offset);
            world.reloadCoordinator();
            assertThat(world.synchronize()).singleElement()
                    .matches(each -> !each.getBlocking() && each.getMessage().contains("--exclude-groups"));
            assertThat(world.offset("app", "shared")).isEqualTo(offset);
        }
    }

    @Test
    void aGroupThatCommitsOnBothSidesBlocksUntilTheSourceHasGotAsFar() {
        world.commit("app", "shared", 900);
        source.commit("app", "shared", 20);
        assertThat(blocking()).singleElement().asString().contains("also committed a lower one");
        assertThat(world.offset("app", "shared")).isEqualTo(900);

        for (long offset : List.of(901L, 5L)) {
            source.commit("app", "shared", offset);
            assertThat(world.synchronize()).isEmpty();
            assertThat(world.offset("app", "shared")).isEqualTo(offset);
        }
    }

    @Test
    void aCommitFromBeforeAReversalIsReplaced() {
        world.promote("own");
        world.runFor(100);
        world.commit("app", "own", 900);
        world.change(MirrorChange.newBuilder()
                .setCreate(MirrorCreation.newBuilder().setDefinition(world.worker.mirror())
                        .addReversedTopics(MirroredTopicChanged.newBuilder()
                                .setTopicId(UuidValues.of(world.topic("own").id())))));
        assertThat(world.synchronize()).isEmpty();
        assertThat(world.offset("app", "own")).isEqualTo(10);
    }

    @Test
    void anOffsetBeyondTheSourcesEndBlocksAndOneBeyondTheCopysWaits() {
        world.copiedEnd = 500;
        source.create("late");
        source.commit("app", "late", 1_000);
        assertThat(blocking()).isEmpty();
        assertThat(world.offset("app", "late")).isEqualTo(500);
        source.commit("app", "late", 1_001);
        assertThat(blocking()).singleElement().asString().contains("1001 is beyond the end of late-0");
    }

    @Test
    void aTransactionThatItsCoordinatorLacksBlocksAPromotionAndACheck() {
        source.topic("own").openAt = 4;
        source.topic("shared").openAt = 5;
        source.inTransaction.add("shared");
        assertThat(blocking()).singleElement().asString()
                .contains("abort --topic own --partition 0 --start-offset 4");
        assertThat(SyncRound.check(world.here, world.admin(world.worker.mirror())).getFindingsList())
                .filteredOn(MirrorFinding::getBlocking).extracting(MirrorFinding::getName)
                .containsExactly("own");
    }

    @Test
    void aCopyThatIsDeletedWhileItsChangeIsOnTheWayComesBackWithAllItsReplicas() {
        source.create("wide").replicas = 3;
        world.synchronize();
        world.runFor(1_000);
        source.topic("wide").partitions++;
        ClusterImage withCopy = world.image;
        world.change(MirrorChange.newBuilder()
                .setRecopy(MirrorRecopy.newBuilder().addTopicIds(UuidValues.of(world.topic("wide").id()))));
        source.beforeAnswer = request -> {
            if (request instanceof DescribeConfigsRequestData) {
                world.images.set(withCopy);
                source.beforeAnswer = _ -> {};
            }
        };
        world.synchronize();
        assertThat(world.topic("wide").partitions().get(0).replicas().size()).isEqualTo(3);
    }

    @Test
    void aTransactionThatEndsDuringTheSearchDoesNotHang() {
        source.topic("own").openAt = 4;
        source.beforeAnswer = request -> {
            if (request instanceof ListTransactionsRequestData)
                source.topic("own").openAt = 9;
        };
        assertThat(blocking()).isEmpty();
    }

    @Test
    void withoutTheRightToSeeTransactionsTheirAgeDecides() {
        source.hidesTransactions = true;
        source.topic("own").openAt = 4;
        source.lastTimestampMs = world.here.wallMs();
        assertThat(blocking()).isEmpty();
        source.lastTimestampMs -= TimeUnit.MINUTES.toMillis(15);
        assertThat(blocking()).singleElement().asString().contains("15 minutes");
    }

    @Test
    void offsetsInAHangingTransactionBlock() {
        source.hasUnstableOffsets = true;
        source.create(Topic.GROUP_METADATA_TOPIC_NAME).openAt = 4;
        assertThat(blocking()).singleElement().asString().contains("--topic __consumer_offsets");
    }

    @Test
    void aCheckReportsAReplicationFactorThatDoesNotFit() {
        source.create("new");
        MirrorChanged.Builder mirror = world.worker.mirror().toBuilder();
        assertThat(blockingInCheck(mirror.setReplicationFactor(SyncWorld.BROKERS))).isEmpty();
        assertThat(blockingInCheck(mirror.setReplicationFactor(SyncWorld.BROKERS + 1))).singleElement()
                .matches(each -> each.getMessage().contains("--replicas"));
    }

    private List<MirrorFinding> blockingInCheck(MirrorChanged.Builder mirror) {
        return SyncRound.check(world.here, world.admin(mirror.build())).getFindingsList().stream()
                .filter(MirrorFinding::getBlocking).toList();
    }

    @Test
    void aCopyKeepsAsManyReplicasAsFitAndFewerAreReported() {
        source.create("fits").replicas = SyncWorld.BROKERS;
        source.create("wide").replicas = SyncWorld.BROKERS + 1;
        source.topic("own").replicas = 2;
        assertThat(world.synchronize()).noneMatch(MirrorFinding::getBlocking)
                .extracting(MirrorFinding::getName).containsExactly("own", "wide");
        for (String topic : List.of("fits", "wide"))
            assertThat(world.topic(topic).partitions().get(0).replicas().size()).isEqualTo(SyncWorld.BROKERS);
    }
}
