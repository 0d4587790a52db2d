package io.tidemark.deploy.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.TopicPurged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.deploy.recover.FoundTransactions.IncompleteTransaction;
import io.tidemark.replication.directory.StoredLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The stale metadata has brokers 1 to 3, and partition t-0 on 1 and 2. */
class RecoveryPlanTest {
    static final Uuid TOPIC = new Uuid(5, 5);
    static final ClusterImage STALE = ClusterImage.EMPTY.replay(List.of(Events.clusterFormed("ours"),
            Events.barrier(3),
            Events.voterAdded(1, new Uuid(1, 1)), Events.producerIdsAllocated(1_000), Events.registered(1, 1),
            Events.unfenced(1, 1), Events.registered(2, 2), Events.registered(3, 3), Events.topic(TOPIC, "t"),
            Events.created(Events.partition(TOPIC, 0, 1, 2))), 20).after();

    private static final Uuid OTHER = new Uuid(6, 6);

    private final Map<Integer, List<FoundTransactions>> transactions = new HashMap<>();
    private final List<Uuid> uploaded = new ArrayList<>();
    private final Map<Integer, ClusterImage> images = new HashMap<>(Map.of(1, STALE));
    private final Map<Integer, List<StoredLog>> logs = new TreeMap<>(
            Map.of(1, new ArrayList<>(), 2, new ArrayList<>(), 3, new ArrayList<>()));

    @Test
    void countersRiseAboveAllThatWereUsedAndNoReplicaIsTrusted() throws Exception {
        log("t", TOPIC, 0, 0, 1);
        logsOf(2).add(
                new StoredLog(new TopicIdPartition(TOPIC, 0, "t"), 4_000, 9, 5_000, 7_000_000_000L, false));

        ClusterImage image = plan().image();

        PartitionImage partition = partition(image, TOPIC, 0);
        assertThat(partition.leaderEpoch()).isEqualTo(5_000 + TopicReconciliation.EPOCH_GAP);
        assertThat(partition.isLastLeaderUnknown()).isTrue();
        assertThat(partition.replicas().toList()).containsExactly(1, 2)
                .noneMatch(partition::isLeaderCandidate);
        assertThat(image.producerIds().nextProducerId())
                .isEqualTo(7_000_000_000L + RecoveryPlan.PRODUCER_ID_GAP);
        assertThat(image.epoch()).isEqualTo(3 + RecoveryPlan.CONTROLLER_EPOCH_GAP);
        assertThat(image.brokers().all()).hasSize(3)
                .allMatch(each -> each.isFenced() && each.epoch() > RecoveryPlan.BROKER_EPOCH_GAP);
        assertThat(image.quorum().voters()).containsOnlyKeys(1, 2, 3);
        assertThat(QuorumRecovery.isUnconfirmed(image)).isTrue();
        assertThat(QuorumRecovery.id(image)).isEqualTo(image.endOffset());
    }

    @Test
    void aProducerIdThatNoControllerHasIssuedIsIgnored() throws Exception {
        logsOf(1).add(new StoredLog(new TopicIdPartition(TOPIC, 0, "t"), 0, 9, 0, Long.MAX_VALUE, false));

        assertThat(plan().image().producerIds().nextProducerId())
                .isEqualTo(1_000 + RecoveryPlan.PRODUCER_ID_GAP);
    }

    @Test
    void theNewestMetadataCountsAndASecondRecoveryFollowsTheFirst() throws Exception {
        images.put(1, STALE.replay(List.of(), 99).after());
        images.put(2, STALE.replay(Events.barrier(4)));
        RecoveryPlan first = plan();
        assertThat(first.reports().sourceNode()).isEqualTo(2);

        images.put(3, first.image());
        assertThat(plan().reports().sourceNode()).isEqualTo(3);
        assertThat(plan().id()).isGreaterThan(first.id());
    }

    @Test
    void unknownLogsAreServedAndKeptForEver() throws Exception {
        log("t", TOPIC, 0, 0, 1, 2);
        log("t", TOPIC, 2, 0, 3);
        log("new", OTHER, 0, 0, 2, 3);

        RecoveryPlan plan = plan();

        assertThat(plan.discrepancies()).isEqualTo(Map.of(LogDiscrepancy.NEW_TOPIC, List.of("new"),
                LogDiscrepancy.NEW_PARTITION, List.of("t-1", "t-2"), LogDiscrepancy.NO_LOG, List.of("t-1")));
        assertThat(partition(plan.image(), OTHER, 0).replicas().toList()).containsExactly(2, 3);
        assertThat(partition(plan.image(), TOPIC, 1).directory(3)).isEqualTo(ReplicaDirectories.LOST);
        assertThat(plan.image().configs().of(ConfigResource.topic("new")).value("retention.ms"))
                .isEqualTo("-1");
    }

    @Test
    void aReplicaMovesToItsLog() throws Exception {
        log("t", TOPIC, 0, 0, 2, 3);

        assertThat(partition(plan().image(), TOPIC, 0).replicas().toList()).containsExactly(3, 2);
    }

    @Test
    void aFurtherLogBecomesAReplicaOnlyIfItIsTheLongest() throws Exception {
        log("t", TOPIC, 0, 1, 1, 2, 3);
        assertThat(plan().discrepancies()).containsOnlyKeys(LogDiscrepancy.UNUSED_LOG);

        log("t", TOPIC, 0, 2, 3);
        assertThat(partition(plan().image(), TOPIC, 0).replicas().toList()).containsExactly(1, 2, 3);
    }

    @Test
    void aReassignmentRemovesNoReplicaAndAMirrorTruncatesNothing() throws Exception {
        MetadataRecord.Builder mirrored = Events.mirrored(TOPIC, "m", false).toBuilder();
        mirrored.getMirroredTopicChangedBuilder().addBoundsBuilder().setTruncationOffset(3);
        images.put(1, STALE.replay(Events.created(Events.partition(TOPIC, 1, 1, 2).addRemovingReplicas(2)))
                .replay(Events.record().setMirrorChanged(Events.mirror("m")).build())
                .replay(mirrored.build()));

        ClusterImage image = plan().image();

        assertThat(partition(image, TOPIC, 1).isReassigning()).isFalse();
        assertThat(partition(image, TOPIC, 1).replicas().toList()).containsExactly(1, 2);
        assertThat(image.mirrors().all()).singleElement().matches(MirrorChanged::getPaused);
        assertThat(image.mirrors().topicsOf("m").getFirst().getBoundsList())
                .noneMatch(MirrorBounds::hasTruncationOffset);
    }

    @Test
    void aRecreatedTopicReplacesItsPredecessorOnlyIfThatHasNoLog() throws Exception {
        log("t", OTHER, 0, 0, 2, 3);
        assertThat(plan().image().topics().all()).extracting(TopicImage::id).containsExactly(OTHER);

        log("t", TOPIC, 0, 0, 1);
        assertThat(plan().image().topics().all()).extracting(TopicImage::id).containsExactly(TOPIC);
        assertThat(plan().discrepancies()).containsKey(LogDiscrepancy.CONFLICT);
    }

    @Test
    void aTopicThatWasDeletedAndRecreatedSinceCanStillBeUndeleted() throws Exception {
        images.put(1, STALE.replay(Events.featureLevel("metadata.version", 4)));
        for (int broker : List.of(1, 2))
            logsOf(broker).add(new StoredLog(new TopicIdPartition(TOPIC, 0, "t"), 7, 10, 7, -1, true));
        log("t", OTHER, 0, 0, 2, 3);

        RecoveryPlan plan = plan();

        assertThat(plan.discrepancies()).containsOnlyKeys(LogDiscrepancy.DELETED, LogDiscrepancy.NEW_TOPIC);
        assertThat(plan.image().topics().all()).extracting(TopicImage::id).containsExactly(OTHER);
        PartitionImage kept = plan.image().deletions().kept().getFirst().topic().partitions().get(0);
        assertThat(kept.leaderEpoch()).isEqualTo(7 + TopicReconciliation.EPOCH_GAP);
        assertThat(kept.isLastLeaderUnknown()).isTrue();
    }

    @Test
    void aDeletedTopicIsServedOnlyIfALogShowsItsUndelete() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 1)));
        log("t", TOPIC, 0, 0, 1);
        assertThat(plan().image().topics().all()).isEmpty();

        log("again", TOPIC, 0, 2, 2);

        assertThat(plan().image().topics().all()).extracting(TopicImage::name).containsExactly("again");
        assertThat(plan().discrepancies()).containsOnlyKeys(LogDiscrepancy.UNDELETED);
    }

    @Test
    void anUndeletedTopicIsServedThoughNobodyHasWrittenToIt() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 1)));
        log("t", TOPIC, 0, 0, 1, 2);
        assertThat(plan().image().topics().all()).extracting(TopicImage::id).containsExactly(TOPIC);
        assertThat(plan().discrepancies()).containsOnlyKeys(LogDiscrepancy.UNDELETED);

        log("t", OTHER, 0, 0, 3);
        assertThat(plan().image().topics().all()).extracting(TopicImage::id).containsExactly(OTHER);
    }

    @Test
    void aDeletedTopicOnWhichTheLogsDisagreeIsListed() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 1)));
        log("t", TOPIC, 0, 0, 1);
        keptLog("t", TOPIC, 0, 2);

        assertThat(plan().image().topics().all()).isEmpty();
        assertThat(plan().discrepancies()).isEqualTo(Map.of(LogDiscrepancy.MAYBE_UNDELETED, List.of("t")));
    }

    @Test
    void aTopicThatHasReturnedUnderAnotherNameIsNotListedAsDeleted() throws Exception {
        images.put(1, STALE.replay(Events.featureLevel("metadata.version", 4)));
        log("again", TOPIC, 0, 2, 1, 2);

        assertThat(plan().discrepancies()).isEqualTo(Map.of(LogDiscrepancy.UNDELETED, List.of("again")));
    }

    @Test
    void aTopicThatWasCreatedAndDeletedSinceIsKeptBesideItsNamesake() throws Exception {
        log("t", TOPIC, 0, 0, 1, 2);
        keptLog("t", OTHER, 0, 2, 3);
        assertThat(plan().image().deletions().kept()).as("below level 4").isEmpty();

        images.put(1, STALE.replay(Events.featureLevel("metadata.version", 4)));
        RecoveryPlan plan = plan();

        assertThat(plan.discrepancies()).isEqualTo(Map.of(LogDiscrepancy.DELETED, List.of("t")));
        assertThat(plan.image().topics().all()).extracting(TopicImage::id).containsExactly(TOPIC);
        assertThat(plan.image().configs().of(ConfigResource.topic("t")).values()).isEmpty();
        assertThat(plan.image().deletions().kept()).singleElement().satisfies(kept -> {
            assertThat(kept.id()).isEqualTo(OTHER);
            assertThat(kept.brokers()).containsExactly(2, 3);
            assertThat(kept.config().value("retention.ms")).isEqualTo("-1");
        });

        keptLog("t", OTHER, TopicReconciliation.MAX_MISSING_PARTITIONS + 2, 2);
        assertThat(plan().discrepancies()).containsOnlyKeys(LogDiscrepancy.CONFLICT);
    }

    @Test
    void aBrokerThatHasMissedAPurgeBringsNoTopicBack() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 1)).replay(Events.record()
                .setTopicPurged(TopicPurged.newBuilder().setTopicId(UuidValues.of(TOPIC))).build()));
        log("t", TOPIC, 0, 0, 2);

        assertThat(plan().image().topics().all()).isEmpty();
    }

    @Test
    void aLogCreatesABoundedNumberOfPartitions() throws Exception {
        log("new", OTHER, TopicReconciliation.MAX_MISSING_PARTITIONS + 1, 0, 1);

        assertThat(plan().image().topics().topic(OTHER)).isNull();
        assertThat(plan().discrepancies()).containsKey(LogDiscrepancy.CONFLICT);
    }

    @Test
    void eachNodeReportsOrIsGivenUp() throws Exception {
        logs.remove(2);
        assertThatThrownBy(() -> plan()).hasMessageContaining("no report of node 2");
        assertThatThrownBy(() -> plan(2, 3)).hasMessageContaining("node 3, which has a report");
        assertThatThrownBy(() -> plan(2, 9)).hasMessageContaining("node 9, which the metadata does not know");

        assertThat(plan(2).image().brokers().byId()).containsOnlyKeys(1, 3);
        assertThat(partition(plan(2).image(), TOPIC, 0).directory(2)).isEqualTo(ReplicaDirectories.LOST);
    }

    @Test
    void aClusterThatEmptyNodesHaveFormedUnderTheSameIdIsNoSource() {
        images.put(2, ClusterImage.EMPTY.replay(Events.clusterFormed("ours")).replay(Events.barrier(9))
                .replay(Events.voterAdded(2, new Uuid(2, 2))));

        assertThatThrownBy(() -> plan()).hasMessageContaining("no voter in common");
    }

    @Test
    void aLaterTransactionDoesNotReplaceTheCopyOfAMarker() throws Exception {
        images.put(1, STALE.replay(Events.featureLevel("metadata.version", 4)));
        keptLog("t", TOPIC, 0, 1, 2);
        coordinator(1, 10, List.of(markerCopy(4, 7)), open(7, 0), open(8, 0));

        List<PastDeletion> deletions = plan().image().deletions().storedHistory(TOPIC).getDeletionsList();

        assertThat(deletions).map(PastDeletion::getLeaderEpoch).containsExactly(0, 4,
                TopicReconciliation.EPOCH_GAP);
        assertThat(deletions.get(1).getMarkersList()).map(MarkerKept::getProducerId).containsExactly(7L);
        assertThat(deletions.subList(0, 2)).map(each -> each.getAwaited().getProducerIdsList())
                .containsOnly(List.of(8L));
    }

    @Test
    void onlyTheLongestLogOfACoordinatorShowsWhatIsOpen() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 1)));
        coordinator(1, 10, List.of(), open(7, 0));
        coordinator(2, 11, List.of(), open(8, 0));
        assertThat(awaited()).containsExactly(8L);

        images.put(1, plan().image());
        coordinator(2, 12, List.of(), open(7, 0), open(8, 0));
        assertThat(awaited()).as("after a second recovery").containsExactly(8L);
    }

    @Test
    void aTransactionInANamesakeIsNotAwaitedIfACopyMayHaveExpired() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 0)));
        coordinator(1, 10, List.of(), open(7, MissedMarkers.COPY_LIFETIME_MS),
                open(8, MissedMarkers.COPY_LIFETIME_MS + 1));
        assertThat(awaited()).containsExactly(7L, 8L);

        log("t", OTHER, 0, 0, 3);
        assertThat(awaited()).containsExactly(7L);
    }

    @Test
    void aDeletionThatOneBrokerHasSeenEndsOnlyEarlierTransactions() throws Exception {
        log("t", TOPIC, 0, 0, 1);
        log("t", TOPIC, 1, 5_000, 1);
        assertThat(plan().image().deletions().of(TOPIC)).isEmpty();

        keptLog("t", TOPIC, 0, 2);
        ClusterImage image = plan().image();

        assertThat(image.deletions().of(TOPIC)).singleElement().matches(PastDeletion::hasAwaited)
                .returns(5_000, PastDeletion::getLeaderEpoch).returns(2, PastDeletion::getPartitions);
        assertThat(partition(image, TOPIC, 0)).returns(5_001, PartitionImage::leaderEpoch)
                .matches(PartitionImage::isLastLeaderUnknown);
    }

    @Test
    void copiesLeaveTheHistoryOfATopicBounded() throws Exception {
        coordinator(1, 10, IntStream.rangeClosed(0, DeletionsImage.MAX_DELETIONS_OF_A_TOPIC)
                .mapToObj(epoch -> markerCopy(epoch, 7)).toList());

        assertThat(plan().image().deletions().of(TOPIC)).hasSize(DeletionsImage.MAX_DELETIONS_OF_A_TOPIC)
                .map(PastDeletion::getLeaderEpoch).startsWith(1);
    }

    @Test
    void aDeletedTopicWithRemoteSegmentsIsTieredAndItsNamesakeIsNot() throws Exception {
        images.put(1, STALE.replay(Events.topicKept(TOPIC, 1)));
        log("t", OTHER, 0, 0, 3);
        uploaded.add(TOPIC);

        RecoveryPlan plan = plan();

        assertThat(plan.discrepancies()).containsEntry(LogDiscrepancy.TIERED, List.of("deleted t"));
        assertThat(plan.image().deletions().kept().getFirst().config().values())
                .containsEntry("remote.storage.enable", "true");
        assertThat(plan.image().configs().of(ConfigResource.topic("t")).values())
                .doesNotContainKey("remote.storage.enable");
    }

    @Test
    void aTopicThatIsKnownToBeTieredKeepsItsConfigs() throws Exception {
        Map<String, String> configs = Map.of("remote.storage.enable", "true", "retention.ms", "5");
        images.put(1, STALE.replay(Events.config(ConfigResourceType.TOPIC, "t", configs)));
        uploaded.add(TOPIC);

        assertThat(plan().image().configs().of(ConfigResource.topic("t")).values()).isEqualTo(configs);
    }

    static TopicHistory markerCopy(int leaderEpoch, long producerId) {
        return TopicHistory.newBuilder().setTopicId(UuidValues.of(TOPIC))
                .addDeletions(PastDeletion.newBuilder().setName("t").setPartitions(1)
                        .setLeaderEpoch(leaderEpoch)
                        .addMarkers(MarkerKept.newBuilder().setProducerId(producerId).setCommit(true)))
                .build();
    }

    private static IncompleteTransaction open(long producerId, long startMs) {
        return new IncompleteTransaction(producerId, startMs, List.of("t"));
    }

    private void coordinator(int broker, long endOffset, List<TopicHistory> copies,
            IncompleteTransaction... open) {
        TopicIdPartition id = new TopicIdPartition(new Uuid(7, 7), 0, "__transaction_state");
        transactions.put(broker,
                List.of(new FoundTransactions(new StoredLog(id, 0, endOffset, 0, -1, false), List.of(open),
                        copies)));
    }

    private List<Long> awaited() throws CommandException {
        return plan().image().deletions().of(TOPIC).stream()
                .flatMap(each -> each.getAwaited().getProducerIdsList().stream()).distinct().toList();
    }

    private void log(String topic, Uuid id, int partition, int epoch, int... brokers) {
        for (int each : brokers)
            logsOf(each).add(
                    new StoredLog(new TopicIdPartition(id, partition, topic), epoch, 10, epoch, -1, false));
    }

    private void keptLog(String topic, Uuid id, int partition, int... brokers) {
        for (int each : brokers)
            logsOf(each).add(new StoredLog(new TopicIdPartition(id, partition, topic), 0, 10, 0, -1, true));
    }

    private List<StoredLog> logsOf(int broker) {
        return Objects.requireNonNull(logs.get(broker));
    }

    private RecoveryPlan plan(Integer... gone) throws CommandException {
        return new RecoveryPlan(
                new RecoveryReports(logs.keySet().stream().map(this::report).toList(), Set.of(gone)));
    }

    private RecoveryReport report(int node) {
        ClusterImage image = images.get(node);
        return new RecoveryReport(node, "ours", true, QuorumRecovery.NONE,
                Events.voterAdded(node, new Uuid(9, node)).getVoterAdded(),
                image == null ? null : FoundMetadata.of(Path.of("/data"), 0, image), logsOf(node),
                transactions.getOrDefault(node, List.of()), uploaded, List.of());
    }

    static PartitionImage partition(ClusterImage image, Uuid topicId, int number) {
        return Objects.requireNonNull(image.topics().partition(topicId, number));
    }
}
