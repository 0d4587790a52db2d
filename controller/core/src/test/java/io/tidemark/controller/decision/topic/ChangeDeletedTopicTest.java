package io.tidemark.controller.decision.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.DeletedTopicRules;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.ReportedLogEnds;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.decision.partition.RegisterBrokerSweep;
import io.tidemark.controller.decision.partition.UnfenceSweep;
import io.tidemark.controller.decision.partition.UnregisterBrokerSweep;
import io.tidemark.sim.LevelCost;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.junit.jupiter.api.Test;

class ChangeDeletedTopicTest {
    private final DecisionContext context = ClusterImages.context();
    private ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(3), "orders", 0, 1, 2)
            .replay(Events.featureLevel("metadata.version", 4));
    private final Uuid id = ClusterImages.topic(image, "orders").id();

    private <R> R apply(ControllerResult<R> result) {
        image = ClusterImages.replayed(image, result.records());
        return result.response();
    }

    private void delete(String... names) {
        apply(new DeleteTopics().decide(image, new DeleteTopicsRequestData().setTopicNames(List.of(names)),
                context));
    }

    private DeletedTopicsRequest.Builder request() {
        return DeletedTopicsRequest.newBuilder().setTopic("orders").setTopicId(UuidValues.of(id));
    }

    private String change(DeletedTopicsRequest.Builder request) {
        return apply(ChangeDeletedTopic.decide(image, request.build(), context)).getError();
    }

    private PartitionImage undelete(String name) {
        assertThat(change(request().setUndeleteAs(name))).isEmpty();
        return ClusterImages.topic(image, name).partitions().get(0);
    }

    private void run(Sweep sweep) {
        while (!sweep.isDone())
            image = ClusterImages.replayed(image, sweep.step(image, context));
    }

    private void restart(int broker, boolean isClean, boolean hasNewDisk) {
        BrokerRegistered.Builder registration = Events.registration(broker, image.brokers().lastEpoch() + 1);
        if (hasNewDisk)
            registration.setLogDirectories(0, UuidValues.of(new Uuid(8, broker)));
        run(new RegisterBrokerSweep(image, registration.build(), isClean));
        run(new UnfenceSweep(broker, registration.getBrokerEpoch()));
    }

    private void setForAll(String key, int value) {
        image = image.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of(key, "" + value)));
    }

    @Test
    void aReplicaStaysInSyncOverACleanRestartAndLeadsInANewEpoch() {
        delete("orders");
        restart(0, true, false);
        image = ClusterImages.fenced(image, 2);

        PartitionImage back = undelete("orders");

        assertThat(back.isr().toList()).containsExactly(0, 1);
        assertThat(back.leader()).isZero();
        assertThat(back.leaderEpoch()).isPositive();
    }

    @Test
    void aBrokerThatMayHaveLostRecordsMeanwhileDoesNotLeadWhileAnotherHasAll() {
        delete("orders");
        restart(0, false, false);
        restart(1, true, true);
        image = ClusterImages.fenced(image, 2);

        PartitionImage back = undelete("orders");

        assertThat(back.hasLeader()).isFalse();
        assertThat(back.eligibleLeaderReplicas().toList()).containsExactly(2);
        assertThat(back.directory(1)).isEqualTo(ReplicaDirectories.LOST);
    }

    @Test
    void ifAllAreSuspectedNeitherANewDiskNorAnUnregisteredBrokerLeads() {
        delete("orders");
        restart(0, true, true);
        run(new UnregisterBrokerSweep(1, ClusterImages.epoch(1)));
        restart(1, true, false);
        restart(2, false, false);

        assertThat(undelete("orders").isr().toList()).containsExactly(2);
    }

    @Test
    void aTieredTopicReturnsUnderAnotherNameAndRemembersItsFirst() {
        image = image.replay(
                Events.config(ConfigResourceType.TOPIC, "orders", Map.of("remote.storage.enable", "true")));
        delete("orders");
        undelete("old");
        assertThat(ClusterImages.topic(image, "old").originalName()).isEqualTo("orders");
    }

    @Test
    void aRefusedOrValidatedChangeLeavesTheTopicKept() {
        delete("orders");
        assertThat(change(request().setUndeleteAs("orders").setValidateOnly(true))).isEmpty();
        assertThat(ChangeDeletedTopic
                .decide(image, request().setUndeleteAs("orders").build(),
                        context.with(new BrokerReports(ReportedLogEnds.NONE, _ -> 0, Set.of())))
                .response().getError()).contains("memory for 0 more");
        image = image.replay(Events.topic(new Uuid(9, 9), "orders"));

        Map.of("orders", "Another topic has", "a/b", "may contain only", "__consumer_offsets", "reserved")
                .forEach((name, why) -> assertThat(change(request().setUndeleteAs(name))).contains(why));
        assertThat(change(request().setTopic("mine").setPurgeBecause("")))
                .contains("No deleted topic has this name");
        assertThat(image.deletions().isKept(id)).isTrue();
    }

    @Test
    void aMirrorsCopyStaysOneUnderItsNameAndIsPromotedUnderAnother() {
        image = image.replay(Events.record().setMirrorChanged(Events.mirror("m")).build())
                .replay(Events.mirrored(id, "m", false));
        delete("orders");
        undelete("orders");
        assertThat(image.mirrors().isReadOnly(id)).isTrue();

        delete("orders");
        undelete("old");
        assertThat(image.mirrors().topicsOf("")).singleElement().matches(MirroredTopicChanged::getPromoted);
    }

    @Test
    void nothingIsKeptBelowLevel4WithoutARetentionOrOfAnInternalTopic() {
        ClusterImage before = ClusterImages.withTopic(image, "__consumer_offsets", 0).replay(Events.config(
                ConfigResourceType.TOPIC, "__consumer_offsets",
                Map.of("deletion.protection.enable", "false")));
        image = before.replay(Events.featureLevel("metadata.version", 3));
        delete("orders");
        assertThat(image.deletions()).isEqualTo(DeletionsImage.EMPTY);

        image = before;
        delete("__consumer_offsets");
        setForAll("deleted.topic.retention.ms", 0);
        delete("orders");
        assertThat(image.topics().size()).isZero();
        assertThat(image.deletions()).isEqualTo(DeletionsImage.EMPTY);
    }

    @Test
    void aTopicIsPurgedWhenItsRetentionHasPassedAndItsFilesStayForTheirDelay() {
        setForAll("deleted.topic.retention.ms", 500);
        delete("orders");
        run(new TopicPurges(context.nowMs() + 499));
        assertThat(image.deletions().isKept(id)).isTrue();

        run(new TopicPurges(context.nowMs() + 500));
        assertThat(image.deletions().purged().values()).map(each -> each.getPurge().getFilesUntilMs())
                .containsExactly(context.nowMs() + 60_000);
    }

    @Test
    void nothingIsPurgedWhileARecoveryIsUnconfirmed() {
        image = ClusterImage.EMPTY.replay(Events.recovered(1), 1).after().replay(Events.topic(id, "orders"))
                .replay(Events.topicKept(id, 1));
        run(new TopicPurges(Long.MAX_VALUE));
        assertThat(image.deletions().isKept(id)).isTrue();
    }

    @Test
    void afterARecoveryAPartitionCountsAsLeaderlessOnlyIfAReplicaIsAway() {
        image = image.replay(Events.created(Events.partition(id, 1, 0, 1, 2).clearIsr()
                .setLeader(PartitionImage.NO_LEADER).setLastKnownLeader(PartitionImage.UNKNOWN_LEADER)));
        delete("orders");
        DeletedTopicsRequest undelete = request().setUndeleteAs("orders").build();

        assertThat(List.of(image, ClusterImages.fenced(image, 2)))
                .map(each -> ChangeDeletedTopic.decide(each, undelete, context).response()
                        .getLeaderlessPartitions())
                .containsExactly(0, 1);
    }

    @Test
    void anUnfinishedRestoreIsNotKept() {
        MetadataRecord.Builder restoring = Events.mirrored(id, "", false).toBuilder();
        restoring.getMirroredTopicChangedBuilder().setRestorePoint("history/1");
        image = image.replay(restoring.build());
        delete("orders");
        assertThat(image.topics().size()).isZero();
        assertThat(image.deletions()).isEqualTo(DeletionsImage.EMPTY);
    }

    @Test
    void theOldestTopicsMakeRoomForFurtherOnes() {
        setForAll("deleted.topic.max.count", 2);
        image = ClusterImages
                .withTopic(ClusterImages.withTopic(image.replay(Events.topicKept(id, 1)), "a", 0), "b", 0);
        delete("a", "b");

        assertThat(image.deletions().kept()).map(KeptTopic::name).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void thePartitionsOfKeptTopicsAreBounded() {
        image = ClusterImages.replayed(image, IntStream.range(1, DeletedTopicRules.MAX_PARTITIONS)
                .mapToObj(each -> Events.created(Events.partition(id, each, 0))).toList());
        image = ClusterImages.withTopic(image.replay(Events.topicKept(id, 1)), "a", 0);
        delete("a");

        assertThat(image.deletions().kept()).map(KeptTopic::name).containsExactly("a");
    }

    @Test
    void onlyTheFirstMarkerOfAProducerIsKeptAndAllAreBounded() {
        delete("orders");
        MarkerKept.Builder marker = MarkerKept.newBuilder().setTopicId(UuidValues.of(id)).setName("orders")
                .setProducerId(7);
        change(request().setMarker(marker.setCommit(true)));
        change(request().setMarker(marker.setCommit(false)));
        assertThat(image.deletions().marked(id).getLast().markers()).map(MarkerKept::getCommit)
                .containsExactly(true);

        image = image.replay(Events
                .record().setTopicHistory(TopicHistory.newBuilder().setTopicId(UuidValues.of(id))
                        .addDeletions(PastDeletion.newBuilder().setName("orders")
                                .addAllMarkers(
                                        Collections.nCopies(DeletionsImage.MAX_MARKERS, marker.build()))))
                .build());
        change(request().setMarker(marker.setProducerId(8)));
        assertThat(image.deletions().marked(id).getLast().markers().size())
                .isEqualTo(DeletionsImage.MAX_MARKERS);
    }

    @LevelCost.Check
    void theCostOfADeletionStaysLevel() {
        setForAll("deleted.topic.max.count", 10_000);
        LevelCost.require(10_000, i -> {
            image = image.replay(Events.topic(new Uuid(99, i), "scratch"));
            delete("scratch");
        });
        assertThat(image.deletions().kept()).hasSize(10_000);
    }

    @LevelCost.Check
    void theCostOfAMarkerDoesNotGrowWithThoseOfItsTopic() {
        delete("orders");
        LevelCost.require(DeletionsImage.MAX_MARKERS, i -> change(request().setMarker(
                MarkerKept.newBuilder().setTopicId(UuidValues.of(id)).setName("orders").setProducerId(i))));
        assertThat(image.deletions().hasRoomForMarkers()).isFalse();
    }

    @LevelCost.Check
    void theCostOfAMarkerDoesNotGrowWithThoseOfOtherTopics() {
        LevelCost.require(DeletionsImage.MAX_MARKERS, i -> {
            Uuid deleted = new Uuid(99, i / 5 % 10_000);
            if (!image.deletions().isKept(deleted))
                image = image.replay(Events.topic(deleted, "scratch")).replay(Events.topicKept(deleted, i));
            change(request().setMarker(MarkerKept.newBuilder().setTopicId(UuidValues.of(deleted))
                    .setName("scratch").setProducerId(i)));
        });
        assertThat(image.deletions().hasRoomForMarkers()).isFalse();
    }
}
