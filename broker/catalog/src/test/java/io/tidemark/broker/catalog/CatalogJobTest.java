package io.tidemark.broker.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.tidemark.broker.coordinator.CoordinatorRuntime.CommittedState;
import io.tidemark.broker.group.committed.CommittedOffset;
import io.tidemark.broker.group.state.GroupLogFormat;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.tier.FaultyStore;
import io.tidemark.replication.tier.ObjectNames;
import io.tidemark.replication.tier.PartitionClaim;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Clusters of one broker, which all have the same cluster id, and share a store. */
class CatalogJobTest {
    private static final Uuid ORDERS = new Uuid(7, 7);
    private static final String SEGMENT = ObjectNames.folderOf("orders", ORDERS) + "0/segment.log";
    private static final int INTERVAL_MS = 1_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedDisk disk = new SimulatedDisk(1).withClock(scheduler.clock());
    private final Catalog catalog;
    private final FaultyStore faulty;
    private int processes;

    CatalogJobTest() throws IOException {
        for (String each : List.of("/remote", "/data1", "/data2"))
            disk.createDirectories(Path.of(each));
        catalog = new Catalog(
                DirectoryStore.open(disk, Path.of("/remote"), scheduler.clock(), new SeededRandomness(1)));
        faulty = new FaultyStore(catalog.store(), 1);
    }

    private final class Cluster {
        private final MetadataCache images = new MetadataCache(
                NodeConfigs.of("node.id=1", "log.retention.ms=-1"), null);
        private final TopicIdPartition coordinator;
        private final StoreRegistration writer;
        private final CatalogJob job;
        private GroupsState groups = GroupsState.EMPTY;
        private int coordinatorEpoch;

        Cluster(int number) {
            this(number, true);
        }

        /** @param isNew whether its broker registers before there are topics */
        Cluster(int number, boolean isNew) {
            this(number, isNew, Events.clusterFormed("same"));
        }

        Cluster(int number, boolean isNew, MetadataRecord formed) {
            coordinator = new TopicIdPartition(new Uuid(number, 1), 0, "__consumer_offsets");
            SimulatedShard shard = scheduler.shard("cluster " + number);
            writer = new StoreRegistration(new Catalog(faulty),
                    new WriterFiles(disk, List.of(Path.of("/data" + number))), images, scheduler.clock(),
                    new SeededRandomness(++processes), INTERVAL_MS);
            job = new CatalogJob(new CatalogJob.Ports(new Catalog(faulty), writer,
                    new Transfers(shard, shard, new StoreHealth(scheduler.clock())), images,
                    done -> done.accept(List.of(new CommittedState<>(coordinator, coordinatorEpoch, groups)),
                            Errors.NONE),
                    scheduler.clock(), Transfers.backoff(new SeededRandomness(number))), INTERVAL_MS);
            apply(formed, Events.registered(1, 0), Events.unfenced(1, 0));
            if (isNew)
                job.onRegistered(0);
            job.begin();
        }

        Cluster apply(MetadataRecord... records) {
            ClusterDelta delta = images.get().replay(List.of(records), images.get().endOffset() + 1);
            images.set(delta.after());
            job.onDelta(delta);
            return this;
        }

        Cluster withOrders(int leaderEpoch) {
            return apply(Events.topic(ORDERS, "orders"),
                    Events.created(Events.partition(ORDERS, 0, 1).setLeaderEpoch(leaderEpoch)))
                    .configure("remote.storage.enable", "true");
        }

        Cluster configure(String key, String value) {
            return apply(Events.config(ConfigResourceType.TOPIC, "orders", Map.of(key, value)));
        }

        /** Claims the partition, as its leader does. */
        void claim(int leaderEpoch) throws IOException {
            catalog.put(ObjectNames.folderOf("orders", ORDERS) + "0/owner",
                    new PartitionClaim.Owner(JsonObject.FORMAT, leaderEpoch, writer.verify()));
        }

        void commit(String topic, long offset) {
            groups = new GroupLogFormat().replay(groups, new GroupRecord.OffsetCommitted("billing",
                    new TopicPartition(topic, 0),
                    new CommittedOffset(offset, 0, "", 0, -1, Uuid.ZERO_UUID, CommittedOffset.NOT_ON_COPY)));
        }
    }

    private void pass(long ms) {
        scheduler.runForMs(ms, 1_000_000);
    }

    private void settle() {
        pass(3 * INTERVAL_MS + 1);
    }

    /** The names of the objects, without those of the store's identity and of its writers. */
    private List<String> names() throws IOException {
        return catalog.list("").stream().map(StoredObject::name)
                .filter(each -> !each.equals("catalog/identity") && !each.startsWith("catalog/writers/"))
                .toList();
    }

    private List<CatalogTopic> topics() throws IOException {
        return catalog.topics(damage -> assertThat(damage).isNull());
    }

    private List<Long> offsets() throws IOException {
        return catalog.offsets(damage -> assertThat(damage).isNull()).values().stream()
                .flatMap(each -> each.offsets().stream()).map(CatalogOffsets.Commit::offset).toList();
    }

    private void put(String name, String content) throws IOException {
        catalog.store().put(name, Contents.of(ByteBuffer.wrap(content.getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void aTopicIsDescribedWithItsNewestConfigsAndTheDefaultsThatMatter() throws IOException {
        Cluster cluster = new Cluster(1).withOrders(0).apply(Events.topic(new Uuid(8, 8), "local"));
        settle();
        cluster.configure("segment.ms", "5000");
        settle();
        assertThat(topics()).singleElement().satisfies(topic -> {
            assertThat(topic.configs()).containsEntry("segment.ms", "5000");
            assertThat(topic.effective()).containsEntry("retention.ms", "-1");
        });
    }

    @Test
    void unconfirmedMetadataReplacesNoDescription() throws IOException {
        List<MetadataRecord> recovered = Events.recovered(1);
        Cluster cluster = new Cluster(1, true, recovered.getFirst()).apply(recovered.getLast()).withOrders(0);
        settle();
        cluster.configure("retention.ms", "5");
        settle();
        assertThat(topics().getFirst().configs()).doesNotContainKey("retention.ms");

        cluster.apply(Events.recoveryConfirmed());
        settle();

        assertThat(topics().getFirst().configs()).containsEntry("retention.ms", "5");
    }

    @Test
    void theLastCoordinatorsOffsetsInTopicsOfTheStoreAreThere() throws IOException {
        Cluster cluster = new Cluster(1).withOrders(0).apply(Events.topic(new Uuid(8, 8), "local"));
        cluster.commit("local", 1);
        cluster.commit("orders", 5);
        settle();
        assertThat(offsets()).containsExactly(5L);
        cluster.coordinatorEpoch++;
        cluster.commit("orders", 6);
        settle();
        assertThat(offsets()).containsExactly(6L);
        assertThat(names()).filteredOn(each -> each.contains("offsets")).hasSize(1);
    }

    @Test
    void nothingIsLeftOfATopicThatWasDeletedWhileTheStoreWasAway() throws IOException {
        Cluster cluster = new Cluster(1).withOrders(0);
        cluster.commit("orders", 5);
        put(SEGMENT, "");
        settle();
        faulty.takeDown();
        cluster.apply(Events.topicDeleted(ORDERS));
        pass(300_000);
        faulty.heal();
        pass(70_000);
        assertThat(names()).isEmpty();
    }

    @Test
    void anUploadThatEndsAfterTheDeletionIsDeletedToo() throws IOException {
        Cluster cluster = new Cluster(1).withOrders(0);
        settle();
        cluster.apply(Events.topicDeleted(ORDERS));
        pass(INTERVAL_MS);
        put(SEGMENT, "");
        settle();
        assertThat(names()).isEmpty();
    }

    @Test
    void aNewClusterWithTheSameIdDeletesNothingThatItCouldRestore() throws IOException {
        Cluster destroyed = new Cluster(1).withOrders(0);
        destroyed.commit("orders", 5);
        put(SEGMENT, "");
        settle();
        destroyed.job.close();
        List<String> before = names();
        Cluster next = new Cluster(2);
        for (int i = 0; i < 10; i++)
            next.apply(Events.barrier(i + 1));
        pass(3_600_000);
        assertThat(names()).isEqualTo(before);
    }

    @Test
    void theFormerClusterOfARestoredTopicNeitherDescribesNorDeletesIt() throws IOException {
        Cluster former = new Cluster(1).withOrders(3);
        put(SEGMENT, "");
        settle();
        new Cluster(2).withOrders(3 + RestoredTopic.EPOCH_GAP);
        settle();
        former.configure("segment.ms", "5000");
        settle();
        assertThat(topics()).singleElement().satisfies(topic -> assertThat(topic.configs()).hasSize(1));
        former.apply(Events.topicDeleted(ORDERS));
        settle();
        assertThat(names()).contains(SEGMENT, Catalog.nameOf(ORDERS));
    }

    @Test
    void theOffsetsOfAFormerClusterStayAsTheyWereWhenItsTopicWasRestored() throws IOException {
        Cluster former = new Cluster(1).withOrders(3);
        former.commit("orders", 5);
        settle();
        new Cluster(2).withOrders(3 + RestoredTopic.EPOCH_GAP);
        settle();
        former.commit("orders", 6);
        settle();
        assertThat(offsets()).containsExactly(5L);
        former.coordinatorEpoch++;
        settle();
        assertThat(offsets()).containsExactly(5L);
    }

    @Test
    void aTopicThatLeavesTheStoreIsDescribedUntilItsLeadersHaveDeletedAll() throws IOException {
        Cluster cluster = new Cluster(1).withOrders(0);
        put(SEGMENT, "");
        settle();
        cluster.configure("remote.storage.enable", "false");
        settle();
        assertThat(topics()).singleElement().matches(topic -> !topic.usesStore());
        catalog.store().delete(List.of(SEGMENT));
        settle();
        assertThat(names()).isEmpty();
    }

    @Test
    void aDamagedDescriptionIsReportedAndWrittenAgain() throws IOException {
        for (String damaged : List.of("", "null", "[]", "{\"format\":2}", "{\"format\":1}",
                "{\"format\":1")) {
            put(Catalog.nameOf(ORDERS), damaged);
            List<String> problems = new ArrayList<>();
            assertThat(catalog.topics(damage -> problems.add(damage.getMessage()))).isEmpty();
            assertThat(problems).singleElement().asString().contains(Catalog.nameOf(ORDERS));
        }
        new Cluster(1).withOrders(0);
        settle();
        assertThat(topics()).hasSize(1);
    }

    private Cluster describedWithASegment() throws IOException {
        Cluster cluster = new Cluster(1).withOrders(3);
        put(SEGMENT, "");
        settle();
        return cluster;
    }

    @Test
    void aRestoredTopicIsSafeBeforeItsNewClusterHasDescribedIt() throws IOException {
        Cluster former = describedWithASegment();
        Cluster next = new Cluster(2);
        next.job.close();
        next.claim(3 + RestoredTopic.EPOCH_GAP);
        former.apply(Events.topicDeleted(ORDERS));
        faulty.shortenListings(Integer.MAX_VALUE,
                all -> all.stream().filter(each -> !each.name().endsWith("owner")).toList());
        settle();
        assertThat(names()).contains(SEGMENT, Catalog.nameOf(ORDERS));
    }

    @Test
    void aDescriptionThatTheListingLacksIsNotOverwritten() throws IOException {
        Cluster former = describedWithASegment();
        Cluster next = new Cluster(2).withOrders(3 + RestoredTopic.EPOCH_GAP);
        settle();
        next.job.close();
        faulty.shortenListings(Integer.MAX_VALUE, _ -> List.of());
        former.configure("segment.ms", "5000");
        settle();
        assertThat(topics()).singleElement().matches(topic -> topic.leaderEpoch() > RestoredTopic.EPOCH_GAP);
    }

    @Test
    void aTopicWithTheIdOfAnotherOneNeitherOverwritesNorDeletesItsDescription() throws IOException {
        describedWithASegment().job.close();
        Cluster next = new Cluster(2).apply(Events.topic(ORDERS, "ann.x"),
                Events.created(Events.partition(ORDERS, 0, 1).setLeaderEpoch(5_000)),
                Events.config(ConfigResourceType.TOPIC, "ann.x", Map.of("remote.storage.enable", "true")));
        settle();
        next.apply(Events.topicDeleted(ORDERS));
        settle();
        assertThat(topics()).extracting(CatalogTopic::name).containsExactly("orders");
    }

    @Test
    void aTopicThatIsUndeletedUnderAnotherNameKeepsItsFolderUntilItIsPurged() throws IOException {
        String ofSuccessor = ObjectNames.folderOf("orders", new Uuid(8, 8)) + "0/segment.log";
        put(ofSuccessor, "");
        Cluster cluster = describedWithASegment().apply(Events.topicKept(ORDERS, 1))
                .apply(Events.topicUndeleted(ORDERS, "old", 2));
        settle();
        assertThat(topics()).singleElement()
                .matches(topic -> topic.name().equals("old") && SEGMENT.startsWith(topic.folder()));
        cluster.apply(Events.topicKept(ORDERS, 3)).apply(Events.topicUndeleted(ORDERS, "older", 4))
                .apply(Events.topicKept(ORDERS, 5)).apply(Events.topicPurged(ORDERS, 6));
        settle();
        assertThat(names()).containsExactly(ofSuccessor);
    }

    @Test
    void aKeptTopicIsDescribedAsDeletedUntilItIsUndeleted() throws IOException {
        Cluster cluster = describedWithASegment().apply(Events.topicKept(ORDERS, 1_000));
        settle();
        assertThat(topics()).extracting(CatalogTopic::deletedAt).containsExactly("1970-01-01T00:00:01Z");

        cluster.apply(Events.topicUndeleted(ORDERS, "orders", 2_000));
        settle();
        assertThat(topics()).extracting(CatalogTopic::deletedAt).containsExactly("");
    }

    @Test
    void theDescriptionOfAnEarlierReleaseIsRead() throws IOException {
        put(Catalog.nameOf(ORDERS), """
                {"format":1,"name":"orders","id":"%s","clusterId":"c","leaderEpoch":0,"metadataOffset":0,
                 "partitions":1,"replicationFactor":1,"configs":{},"effective":{}}""".formatted(ORDERS));
        assertThat(topics()).singleElement()
                .matches(topic -> topic.name().equals("orders") && SEGMENT.startsWith(topic.folder()));
    }

    @Test
    void aDeletedTopicWhoseDescriptionIsDamagedStays() throws IOException {
        Cluster cluster = describedWithASegment().apply(Events.topicDeleted(ORDERS));
        put(Catalog.nameOf(ORDERS), "{");
        settle();
        cluster.job.close();
        assertThat(names()).contains(SEGMENT);
    }

    @Test
    void aCopyOfTheDisksChangesNothingInTheCatalog() throws IOException {
        Cluster original = describedWithASegment();
        disk.createDirectories(Path.of("/data3"));
        new WriterFiles(disk, List.of(Path.of("/data3")))
                .write(new WriterFiles(disk, List.of(Path.of("/data1"))).read().orElseThrow());
        original.commit("orders", 5);
        settle();
        List<String> before = names();
        Cluster copy = new Cluster(3, false).withOrders(9).configure("segment.ms", "5000");
        copy.job.onRegistered(0);
        settle();
        copy.apply(Events.topicDeleted(ORDERS));
        pass(70_000);
        assertThat(names()).isEqualTo(before);
        assertThat(topics()).singleElement().satisfies(topic -> assertThat(topic.configs()).hasSize(1));
    }

    /** Starts the cluster of an earlier one's disk, which has the topic or has no topics. */
    private Cluster restarted(boolean hasOrders) {
        Cluster cluster = new Cluster(1, false);
        (hasOrders ? cluster.withOrders(3) : cluster).job.onRegistered(0);
        settle();
        return cluster;
    }

    private void purgeAfterAReboot() throws IOException {
        describedWithASegment().job.close();
        WriterFiles files = new WriterFiles(disk, List.of(Path.of("/data1")));
        files.write(files.read().orElseThrow().on("an earlier boot", -WriterState.MAY_BE_COPY_MS));
        Cluster trial = restarted(true).apply(Events.topicDeleted(ORDERS));
        settle();
        trial.job.close();
        assertThat(names()).contains(SEGMENT, Catalog.nameOf(ORDERS));
    }

    @Test
    void aPurgeAfterARebootWaitsForADayAlsoAcrossARestart() throws IOException {
        purgeAfterAReboot();
        pass(WriterState.MAY_BE_COPY_MS - 60_000);
        restarted(false);
        assertThat(names()).contains(SEGMENT);
        pass(120_000);
        assertThat(names()).noneMatch(each -> each.contains(ORDERS.toString()));
    }

    @Test
    void anOriginalThatStillHasTheTopicCancelsThePurge() throws IOException {
        purgeAfterAReboot();
        restarted(true);
        assertThat(names()).contains(SEGMENT).noneMatch(each -> each.startsWith(Catalog.purgesOf("same")));
    }

    @LevelCost.Check
    void theCostOfQueuingADeletedTopicStaysLevel() {
        Cluster cluster = new Cluster(1).withOrders(0);
        TopicImage orders = Objects.requireNonNull(cluster.images.get().topics().topic(ORDERS));
        DeletedTopics deleted = new DeletedTopics(catalog, cluster.writer);
        Logger log = (Logger) LoggerFactory.getLogger(DeletedTopics.class);
        log.setLevel(Level.OFF);
        try {
            LevelCost.require(DeletedTopics.MAX_WAITING, _ -> deleted.add(orders));
        } finally {
            log.setLevel(null);
        }
    }
}
