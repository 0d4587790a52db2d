package io.tidemark.controller.decision.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.access.CopiedAclIds;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyAdjustments;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorDeletion;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorPromotion;
import io.tidemark.common.mirror.MirrorRecopy;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.SourceAcls;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.mirror.SourceTopicDefinition;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.access.CreateAcls;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.DeleteTopics;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeMirrorTest {
    private static final int ERA_1 = Era.firstEpoch(1);

    private final DecisionContext context = ClusterImages.context("remote.log.storage.system.enable=true",
            "remote.log.storage.url=file:///unused");
    private ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(3), "local", 0)
            .replay(Events.clusterFormed("own")).replay(Events.featureLevel("metadata.version", 3));

    @BeforeEach
    void createMirror() {
        accept(create(Events.mirror("m")));
        accept(apply(source("a", 2), source("b", 1)));
    }

    @Test
    void anOlderLevelIsRefusedWithTheRemedy() {
        image = ClusterImages.ofBrokers(1).replay(Events.featureLevel("metadata.version", 2));
        refuse(create(Events.mirror("m")), "features upgrade");
    }

    @Test
    void invalidDefinitionsAreRefused() {
        Map.of("cluster id", Events.mirror("n").clearSourceClusterId(),
                "this cluster", Events.mirror("n").setSourceClusterId("own"),
                "HOST:PORT", Events.mirror("n").addBootstrapServers("host:70000"),
                "regular expression", Events.mirror("n").setGroups("("),
                "too complex", Events.mirror("n").setTopics("((a{999}){999}){999}"),
                "may only be", Events.mirror("n").addClientConfigs(config("metric.reporters", "x")),
                "bytes",
                Events.mirror("n")
                        .addClientConfigs(config("ssl.x", "x".repeat(MirrorRules.MAX_DEFINITION_BYTES))),
                "name of a mirror", Events.mirror("a b"),
                "already exists", Events.mirror("m").setTopics("x"))
                .forEach((why,
                        mirror) -> assertThat(
                                ChangeMirror.decide(image, mirror.getName(), create(mirror).build(), context)
                                        .response().getErrorMessage())
                                .contains(why).doesNotContain("hunter2"));
    }

    @Test
    void anAlterationTakesOnlyItsFieldsAndNeverAnotherSource() {
        MirrorChanged.Builder wanted = MirrorChanged.newBuilder().setPaused(true).setSourceClusterId("other");
        refuse(alter(MirrorChanged.SOURCE_CLUSTER_ID_FIELD_NUMBER, wanted), "cannot be altered");
        accept(alter(MirrorChanged.PAUSED_FIELD_NUMBER, wanted));
        assertThat(image.mirrors().all()).containsExactly(Events.mirror("m").setPaused(true).build());
        refuse(apply(source("c", 1)), "paused");
    }

    @Test
    void partitionsAndProducerIdsBeginInTheTopicsEra() {
        assertThat(epochs("a")).containsExactly(ERA_1, ERA_1);
        assertThat(image.producerIds().nextProducerId()).isEqualTo(1L << 40);
        accept(adjust(adjustment("a").setEra(3)));
        accept(apply(source("a", 3)));
        assertThat(epochs("a")).hasSize(3).containsOnly(Era.firstEpoch(3));
        assertThat(image.producerIds().nextProducerId()).isEqualTo(3L << 40);
        assertThat(accept(adjust(adjustment("a").setEra(Era.MAX + 1)))).asString().contains("exhausted");
    }

    @Test
    void localPromotedAndRecreatedTopicsAreLeftAlone() {
        accept(promote(false, "b"));
        TopicsImage before = image.topics();
        assertThat(accept(apply(source("local", 5), source("b", 5), source("a", 5).clearId())))
                .singleElement().matches(each -> each.getName().equals("local") && each.getBlocking());
        assertThat(image.topics()).isEqualTo(before);
    }

    @Test
    void configsFollowAndAnInvalidOneHoldsBackOnlyItsTopic() {
        assertThat(accept(apply(source("c", 1).addConfigs(config("retention.ms", "x")),
                source("a", 2).addConfigs(config("retention.ms", "5"))
                        .addConfigs(config("remote.storage.enable", "true")))))
                .singleElement().matches(MirrorFinding::getBlocking);
        assertThat(image.topics().topic("c")).isNull();
        assertThat(image.configs().of(ConfigResource.topic("a")).values())
                .isEqualTo(Map.of("retention.ms", "5"));
        accept(apply(source("a", 2).addConfigs(ConfigEntry.newBuilder().setKey("retention.ms"))));
        assertThat(image.configs().of(ConfigResource.topic("a")).values()).isEmpty();
    }

    @Test
    void compactionIsRememberedAfterItEndsAndAcrossAReversal() {
        accept(apply(source("a", 2).addConfigs(config("cleanup.policy", "compact"))));
        accept(apply(source("a", 2).addConfigs(ConfigEntry.newBuilder().setKey("cleanup.policy")),
                source("b", 1).addConfigs(config("cleanup.policy", "delete"))));
        accept(promote(true, "a", "b"));
        accept(reverse("a", "b"));

        assertThat(image.mirrors().topicsOf("m")).filteredOn(each -> each.getTombstoneHorizonMs() > 0)
                .extracting(MirroredTopicChanged::getTopicId).containsExactly(UuidValues.of(topic("a").id()));
    }

    @Test
    void aLeaderThatFindsAGapMarksTheWholeTopicAsCompacted() {
        accept(adjust(adjustment("a").setCompacted(true)));
        assertThat(epochs("a")).containsOnly(ERA_1 + 1);
        assertThat(image.mirrors().topicsOf("m")).filteredOn(each -> each.getTombstoneHorizonMs() > 0)
                .extracting(MirroredTopicChanged::getTopicId).containsExactly(UuidValues.of(topic("a").id()));
    }

    @Test
    void aPromotedTopicThatIsDeletedReturnsOnlyOnRequest() {
        accept(promote(false, "b"));
        assertThat(delete("a", "b")).containsOnly(Errors.NONE);
        accept(apply(source("a", 2), source("b", 1)));
        assertThat(image.topics().all()).extracting(TopicImage::name).containsExactlyInAnyOrder("a", "local");

        MirrorChange.Builder recopy = MirrorChange.newBuilder()
                .setRecopy(MirrorRecopy.newBuilder().addMovedTopics("b"));
        image = ClusterImages.withTopic(image, "b", 0);
        refuse(recopy, "created here after its promotion");
        delete("b");
        accept(recopy);
        accept(apply(source("b", 1)));
        assertThat(image.mirrors().isReadOnly(topic("b").id())).isTrue();
    }

    @Test
    void aMirrorRemembersALimitedNumberOfDeletedTopics() {
        accept(promote(false, "a", "b"));
        image = ClusterImages.replayed(image, IntStream.range(1, DeleteTopics.MAX_MOVED_TOPICS)
                .mapToObj(i -> Events.moved("m", "t" + i, true)).toList());
        assertThat(delete("a")).containsExactly(Errors.NONE);
        assertThat(delete("b")).containsExactly(Errors.POLICY_VIOLATION);
        accept(promote(true));
        assertThat(delete("b")).containsExactly(Errors.NONE);
    }

    private List<Errors> delete(String... topics) {
        var result = new DeleteTopics().decide(image,
                new DeleteTopicsRequestData().setTopicNames(List.of(topics)), context);
        image = ClusterImages.replayed(image, result.records());
        return result.response().responses().stream().map(each -> Errors.forCode(each.errorCode())).toList();
    }

    @Test
    void onlyReadOnlyTopicsOfARunningMirrorAreDeletedToBeCopiedAgain() {
        accept(promote(false, "b"));
        refuse(recopy("a", "b"), "no read-only copy");
        refuse(recopy("local"), "no read-only copy");
        accept(alter(MirrorChanged.PAUSED_FIELD_NUMBER, MirrorChanged.newBuilder().setPaused(true)));
        refuse(recopy("a"), "paused");
        accept(alter(MirrorChanged.PAUSED_FIELD_NUMBER, MirrorChanged.newBuilder()));
        accept(recopy("a"));
        assertThat(image.topics().topic("a")).isNull();
    }

    private MirrorChange.Builder recopy(String... topics) {
        return MirrorChange.newBuilder().setRecopy(MirrorRecopy.newBuilder()
                .addAllTopicIds(Stream.of(topics).map(each -> UuidValues.of(topic(each).id())).toList()));
    }

    @Test
    void aLaterReversalMayReplaceARunningMirrorOfTheSameSource() {
        MirrorChange.Builder change = reverse("local");
        MirrorChanged.Builder definition = change.getCreateBuilder().getDefinitionBuilder()
                .setTopics("local|.*");
        refuse(change, "already exists");
        change.getCreateBuilder().setReplaces(true);
        definition.setSourceClusterId("other");
        refuse(change, "already exists");
        definition.setSourceClusterId("source");
        accept(change);
        assertThat(image.mirrors().topicsOf("m")).hasSize(3);
    }

    @Test
    void groupsAreExcludedByAValidPattern() {
        MirrorChange.Builder change = alter(MirrorChanged.EXCLUDED_GROUPS_FIELD_NUMBER,
                MirrorChanged.newBuilder().setExcludedGroups("app"));
        accept(change);
        refuse(alter(MirrorChanged.EXCLUDED_GROUPS_FIELD_NUMBER,
                MirrorChanged.newBuilder().setExcludedGroups("(")), "regular expression");
    }

    @Test
    void aCopyGetsTheDefaultReplicasIfTheSourcesDoNotFit() {
        assertThat(
                accept(apply(source("c", 1).setReplicationFactor(2), source("d", 1).setReplicationFactor(4))))
                .isEmpty();
        assertThat(topic("c").partitions().get(0).replicas().size()).isEqualTo(2);
        assertThat(topic("d").partitions().get(0).replicas().size())
                .isEqualTo(topic("b").partitions().get(0).replicas().size());
    }

    @Test
    void whatExceedsOneDecisionIsReportedAndFollowsLater() {
        MirrorChange.Builder change = apply(source("wide", BoundedBatch.MAX_NEW_PARTITIONS + 1),
                source("c", 1));
        assertThat(decide(change).getFindingsList()).hasSize(2).allMatch(MirrorFinding::getBlocking);
        assertThat(accept(change)).isEmpty();
        assertThat(epochs("wide")).hasSize(BoundedBatch.MAX_NEW_PARTITIONS + 1);
    }

    @Test
    void aProtectedCopyIsNotTruncatedAndKeepsItsRetentionButMayBeginLater() {
        image = image.replay(Events.featureLevel("metadata.version", 4)).replay(
                Events.config(ConfigResourceType.TOPIC, "a", Map.of("deletion.protection.enable", "true")));
        refuse(adjust(adjustment("a").setBounds(MirrorBounds.newBuilder().setTruncationOffset(0))),
                "is protected");
        assertThat(accept(apply(source("a", 2).addConfigs(config("retention.ms", "5"))))).asString()
                .contains("is protected");
        assertThat(image.configs().of(ConfigResource.topic("a")).values()).doesNotContainKey("retention.ms");
        assertThat(accept(adjust(adjustment("a").setBounds(MirrorBounds.newBuilder().setBaseOffset(9)))))
                .isEmpty();
    }

    @Test
    void aPromotionIsAtomicAndWaitsForTruncations() {
        accept(adjust(adjustment("a").setBounds(MirrorBounds.newBuilder().setTruncationOffset(0))));
        assertThat(epochs("a")).containsExactly(ERA_1 + 1, ERA_1);
        refuse(promote(true, "b", "a"), "truncated");
        accept(adjust(adjustment("a").setBounds(MirrorBounds.getDefaultInstance())));
        refuse(promote(true, "a"), "read-only topics");
        refuse(promote(false, "a", "local"), "not copied");
        accept(promote(true, "a", "b"));
        assertThat(epochs("a")).containsExactly(ERA_1 + 3, ERA_1 + 1);
        refuse(apply(source("c", 1)), "ended");
        assertThat(
                accept(adjust(adjustment("a").setBounds(MirrorBounds.newBuilder().setTruncationOffset(0)))))
                .hasSize(1);
        assertThat(epochs("a")).containsExactly(ERA_1 + 3, ERA_1 + 1);
    }

    @Test
    void schedulesArePausedWhenTheirTopicBecomesWritable() {
        image = image
                .replay(Events.config(ConfigResourceType.TOPIC, "a", Map.of("scheduler.enable", "true")));
        accept(promote(true, "a", "b"));
        assertThat(image.configs().of(ConfigResource.topic("a")).values()).containsEntry("scheduler.pause",
                "true");
        assertThat(image.configs().of(ConfigResource.topic("b")).values()).isEmpty();
    }

    @Test
    void aFailoverSkipsTheSchemaIdsThatWereNotCopiedAndAPromotionGoesOn() {
        accept(apply(source("_schemas", 1)));
        ClusterImage copying = image;
        MirrorChange.Builder promotion = promote(false, "_schemas");
        accept(promotion);
        assertThat(image.configs().of(ConfigResource.CLUSTER_DEFAULT).values()).isEmpty();

        image = copying;
        promotion.getPromoteBuilder().setIsFailover(true);
        accept(promotion);
        assertThat(image.configs().of(ConfigResource.CLUSTER_DEFAULT).values())
                .containsEntry("schema.id.floor", "1000000");
    }

    @Test
    void aPartitionWithoutALeaderGetsANewEpochToo() {
        image = image.replay(new PartitionChangeBuilder(topic("b").id(), 0, topic("b").partitions().get(0))
                .leader(PartitionImage.NO_LEADER).toRecord().orElseThrow());
        accept(promote(false, "b"));
        assertThat(epochs("b")).containsExactly(ERA_1 + 2);
    }

    @Test
    void onlyAMirrorWithoutReadOnlyTopicsIsDeleted() {
        MirrorChange.Builder delete = MirrorChange.newBuilder()
                .setDelete(MirrorDeletion.getDefaultInstance());
        refuse(delete, "promote them");
        accept(promote(false, "a", "b"));
        accept(delete);
        assertThat(image.mirrors().all()).isEmpty();
    }

    @Test
    void aReversalBeginsTheNextEraWithoutBounds() {
        refuse(reverse("local", "a"), "already copies");
        accept(adjust(adjustment("a").setBounds(MirrorBounds.newBuilder().setBaseOffset(5))));
        accept(promote(true, "a", "b"));
        image = image.replay(
                Events.config(ConfigResourceType.TOPIC, "b", Map.of("remote.storage.enable", "true")));
        refuse(reverse("a", "b"), "remote storage");
        accept(reverse("local", "a"));
        assertThat(epochs("local")).containsOnly(ERA_1);
        assertThat(epochs("a")).containsOnly(Era.firstEpoch(2));
        assertThat(image.mirrors().isReadOnly(topic("a").id())).isTrue();
        assertThat(image.mirrors().topicsOf("m")).allMatch(each -> each.getBoundsCount() == 0);
    }

    @Test
    void clientsMayAddPartitionsAndRemoteStorageOnlyAfterThePromotion() {
        CreatePartitionsRequestData grow = new CreatePartitionsRequestData();
        grow.topics().add(new CreatePartitionsTopic().setName("b").setCount(2).setAssignments(null));
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(org.apache.kafka.common.config.ConfigResource.Type.TOPIC.id())
                .setResourceName("b");
        resource.configs().add(new AlterableConfig().setName("remote.storage.enable").setValue("true"));
        IncrementalAlterConfigsRequestData tier = new IncrementalAlterConfigsRequestData();
        tier.resources().add(resource);
        assertThat(new CreatePartitions().decide(image, grow, context).response().toString())
                .contains("mirror promote");
        assertThat(new IncrementalAlterConfigs().decide(image, tier, context).response().toString())
                .contains("mirror promote");
        accept(promote(false, "b"));
        assertThat(new IncrementalAlterConfigs().decide(image, tier, context).records()).hasSize(1);
        image = ClusterImages.replayed(image, new CreatePartitions().decide(image, grow, context).records());
        assertThat(epochs("b")).containsExactly(ERA_1 + 1, ERA_1);
    }

    @Test
    void revocationsFollowButLocalAclsStay() {
        image = image.replay(CreateAcls.added(StandardAcl.of(acl("User:local", true)), new Uuid(5, 5)));
        accept(acls(acl("User:local", true), acl("User:ann", true)));
        accept(apply());
        assertThat(principals()).containsExactly("User:ann", "User:local");
        assertThat(CopiedAclIds.uncopied(image).map(StandardAcl::principal)).containsExactly("User:local");
        accept(acls());
        assertThat(principals()).containsExactly("User:local");
    }

    @Test
    void aLateChangeLeavesTheAclsOfAPromotedTopicAlone() {
        accept(acls(acl("User:ann", true)));
        accept(promote(false, "a"));
        accept(acls(acl("User:eve", false)));
        assertThat(principals()).containsExactly("User:ann");
    }

    @Test
    void whileADenyCannotBeCopiedRightsAreOnlyTakenAway() {
        accept(acls(acl("User:revoked", true), acl("User:barred", false)));
        assertThat(accept(acls(acl("User:*", true), acl("User:eve", false),
                acl("User:x", false).toBuilder().setOperation(0).build())))
                .singleElement().matches(MirrorFinding::getBlocking);
        assertThat(principals()).containsExactly("User:barred", "User:eve");
    }

    @Test
    void anUnknownQuotaDoesNotHoldBackOthers() {
        MirrorChange.Builder change = apply();
        for (String key : List.of("unknown", "producer_byte_rate"))
            change.getApplyBuilder().getQuotasBuilder()
                    .addQuotas(Events.quota("user", "ann", key, 10).getClientQuotaChanged());
        assertThat(accept(change)).map(MirrorFinding::getName).containsExactly("unknown of user ann");
        assertThat(image.quotas().byEntity()).hasSize(1);
    }

    private MirrorResponse decide(MirrorChange.Builder change) {
        ControllerResult<MirrorResponse> result = ChangeMirror.decide(image, "m", change.build(), context);
        image = ClusterImages.replayed(image, result.records());
        return result.response();
    }

    /** Makes a change, and checks that its repetition changes nothing. */
    private List<MirrorFinding> accept(MirrorChange.Builder change) {
        MirrorResponse response = decide(change);
        assertThat(response.getErrorMessage()).isEmpty();
        assertThat(ChangeMirror.decide(image, "m", change.build(), context).records()).isEmpty();
        return response.getFindingsList();
    }

    private void refuse(MirrorChange.Builder change, String why) {
        ControllerResult<MirrorResponse> result = ChangeMirror.decide(image, "m", change.build(), context);
        assertThat(result.response().getErrorMessage()).contains(why);
        assertThat(result.records()).isEmpty();
    }

    private TopicImage topic(String name) {
        return ClusterImages.topic(image, name);
    }

    private List<Integer> epochs(String name) {
        List<Integer> epochs = new ArrayList<>();
        topic(name).partitions().forEach(each -> epochs.add(each.leaderEpoch()));
        return epochs;
    }

    private List<String> principals() {
        return image.access().acls().stream().map(AclAdded::getPrincipal).sorted().toList();
    }

    private static MirrorChange.Builder create(MirrorChanged.Builder mirror) {
        return MirrorChange.newBuilder().setCreate(MirrorCreation.newBuilder().setDefinition(mirror));
    }

    private static MirrorChange.Builder alter(int field, MirrorChanged.Builder mirror) {
        return MirrorChange.newBuilder()
                .setAlter(MirrorAlteration.newBuilder().addFields(field).setDefinition(mirror));
    }

    private MirrorChange.Builder reverse(String... topics) {
        MirrorChange.Builder change = create(Events.mirror("m"));
        for (String each : topics)
            change.getCreateBuilder().addReversedTopicsBuilder().setTopicId(UuidValues.of(topic(each).id()));
        return change;
    }

    private MirrorChange.Builder promote(boolean ends, String... topics) {
        return MirrorChange.newBuilder().setPromote(MirrorPromotion.newBuilder().setEnds(ends)
                .addAllTopicIds(Stream.of(topics).map(each -> UuidValues.of(topic(each).id())).toList()));
    }

    private CopyAdjustment.Builder adjustment(String name) {
        return CopyAdjustment.newBuilder().setTopicId(UuidValues.of(topic(name).id()))
                .setLeaderEpoch(epochs(name).getFirst());
    }

    private static MirrorChange.Builder adjust(CopyAdjustment.Builder adjustment) {
        return MirrorChange.newBuilder().setAdjust(CopyAdjustments.newBuilder().addPartitions(adjustment));
    }

    private static MirrorChange.Builder apply(SourceTopicDefinition.Builder... topics) {
        return MirrorChange.newBuilder().setApply(SourceMetadata.newBuilder()
                .addAllTopics(Stream.of(topics).map(SourceTopicDefinition.Builder::build).toList()));
    }

    private static SourceTopicDefinition.Builder source(String name, int partitions) {
        return SourceTopicDefinition.newBuilder().setName(name).setPartitionCount(partitions)
                .setId(UuidValues.of(new Uuid(9, name.hashCode())));
    }

    private static ConfigEntry config(String key, String value) {
        return ConfigEntry.newBuilder().setKey(key).setValue(value).build();
    }

    private static MirrorChange.Builder acls(AclAdded... acls) {
        return MirrorChange.newBuilder().setApply(
                SourceMetadata.newBuilder().setAcls(SourceAcls.newBuilder().addAllAcls(List.of(acls))));
    }

    private static AclAdded acl(String principal, boolean allows) {
        return AclAdded.newBuilder().setResourceType(ResourceType.TOPIC.code()).setResourceName("a")
                .setPatternType(PatternType.LITERAL.code()).setPrincipal(principal).setHost("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType((allows ? AclPermissionType.ALLOW : AclPermissionType.DENY).code())
                .build();
    }

    @LevelCost.Check
    void theCostOfRememberingADeletedTopicStaysLevel() {
        accept(promote(false, "a", "b"));
        LevelCost.require(DeleteTopics.MAX_MOVED_TOPICS, i -> {
            if (i < DeleteTopics.MAX_MOVED_TOPICS)
                image = image.replay(Events.moved("m", "t" + i, true));
            else
                delete("a");
        });
        assertThat(delete("a")).containsExactly(Errors.POLICY_VIOLATION);
    }
}
