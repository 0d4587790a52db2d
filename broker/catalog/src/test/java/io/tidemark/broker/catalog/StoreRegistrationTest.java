package io.tidemark.broker.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.catalog.StoreRegistration.Refusal;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.HardwareIdentity;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.objectstore.StoreWriter.Token;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Which brokers may write into which store. */
class StoreRegistrationTest {
    private static final int INTERVAL_MS = 1_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedDisk disk = new SimulatedDisk(1).withClock(scheduler.clock());
    private final Catalog store = store("/remote");
    private int processes;

    StoreRegistrationTest() throws IOException {}

    private Catalog store(String root) throws IOException {
        disk.createDirectories(Path.of(root));
        return new Catalog(
                DirectoryStore.open(disk, Path.of(root), scheduler.clock(), new SeededRandomness(1)));
    }

    private WriterFiles files(String directory) throws IOException {
        disk.createDirectories(Path.of(directory));
        return new WriterFiles(disk, List.of(Path.of(directory)));
    }

    /** Starts a process of broker 1 in a cluster of its own. */
    private StoreRegistration start(Catalog catalog, WriterFiles files, boolean hasTieredTopic) {
        MetadataCache images = new MetadataCache(NodeConfigs.of("node.id=1"), null);
        MetadataRecord.Builder registered = Events.registered(1, 0).toBuilder();
        registered.getBrokerRegisteredBuilder().setIncarnationId(UuidValues.of(new Uuid(9, ++processes)));
        images.set(images.get().replay(List.of(Events.clusterFormed("same"), registered.build(),
                Events.topic(new Uuid(7, 7), "orders"), Events.config(ConfigResourceType.TOPIC, "orders",
                        Map.of("remote.storage.enable", "" + hasTieredTopic))),
                4).after());
        StoreRegistration writer = new StoreRegistration(catalog, files, images, scheduler.clock(),
                new SeededRandomness(processes), INTERVAL_MS);
        writer.started();
        return writer;
    }

    /** Starts one of the three brokers of a cluster. */
    private StoreRegistration startOneOfThree(int brokerId, Catalog catalog, MetadataRecord... topics)
            throws IOException {
        MetadataCache images = new MetadataCache(NodeConfigs.of("node.id=" + brokerId), null);
        images.set(images.get().replay(List.of(Events.clusterFormed("same"), Events.registered(1, 0),
                Events.registered(2, 1), Events.registered(3, 2)), 4).after());
        images.set(images.get().replay(List.of(topics), 8).after());
        StoreRegistration writer = new StoreRegistration(catalog, files("/data" + brokerId), images,
                scheduler.clock(),
                new SeededRandomness(++processes), INTERVAL_MS);
        writer.started();
        if (topics.length == 0)
            writer.renewIfInUse();
        return writer;
    }

    /** Starts a new cluster, which then begins to use the store. */
    private StoreRegistration original() throws IOException {
        StoreRegistration writer = start(store, files("/data"), false);
        writer.verify();
        return writer;
    }

    /** Returns a copy that only the lease can detect, as an image of the whole machine is. */
    private WriterFiles copyOfTheDisk() throws IOException {
        files("/copy").write(files("/data").read().orElseThrow());
        return files("/copy");
    }

    private WriterFiles copyOfTheFiles() throws Exception {
        WriterFiles copy = copyOfTheDisk();
        OriginFilesTest.copy(disk, "/data", "/copy");
        return copy;
    }

    @Test
    void forADayAfterARebootABrokerAllowsForBeingAMachineImage() throws IOException {
        assertThat(original().mayBeCopyUntilMs()).isZero();
        assertThat(mayBeCopyUntilMsAfterRestart()).isZero();

        disk.powerFailure(new SeededRandomness(1));
        disk.restart();
        long untilMs = scheduler.clock().wallMs() + WriterState.MAY_BE_COPY_MS;
        assertThat(mayBeCopyUntilMsAfterRestart()).isEqualTo(untilMs);
        scheduler.runForMs(INTERVAL_MS, 100);
        assertThat(mayBeCopyUntilMsAfterRestart()).isEqualTo(untilMs);
    }

    private long mayBeCopyUntilMsAfterRestart() throws IOException {
        disk.syncFileSystem(Path.of("/"));
        StoreRegistration writer = start(store, files("/data"), true);
        writer.verify();
        return writer.mayBeCopyUntilMs();
    }

    @Test
    void aCopyThatStartsWhileTheOriginalIsStoppedLeavesItTheStore() throws Exception {
        original();
        WriterFiles copy = copyOfTheFiles();
        List<StoredObject> before = store.list("");
        for (boolean hasTieredTopic : List.of(true, true, false, true)) {
            StoreRegistration trial = start(store, copy, hasTieredTopic);
            assertThatThrownBy(trial::verify).isInstanceOf(ReplacedLeaderException.class)
                    .hasMessageContainingAll("/copy was /data", "--take-over");
        }
        assertThat(store.list("")).isEqualTo(before);
        start(store, files("/data"), true).verify();
    }

    @Test
    void aMachineImageOnOtherHardwareOnlyReadsHoweverLongItRuns() throws IOException {
        HardwareIdentity own = new HardwareIdentity(List.of("volume"), List.of("card"));
        disk.moveTo(own);
        original();
        List<StoredObject> before = store.list("");
        disk.moveTo(new HardwareIdentity(List.of("snapshot"), List.of("other card")));
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(start(store, files("/data"), true)::verify)
                    .hasMessageContainingAll("another disk or machine", "--take-over");
            scheduler.runForMs(2 * WriterState.MAY_BE_COPY_MS, 100);
        }
        assertThat(store.list("")).isEqualTo(before);
        disk.moveTo(own);
        start(store, files("/data"), true).verify();
    }

    @Test
    void aCopyWritesOnceItsProcessHasAGrantAndIsTheOriginalFromThenOn() throws Exception {
        Token first = original().verify();
        WriterFiles files = copyOfTheFiles();
        StoreRegistration copy = start(store, files, true);
        assertThatThrownBy(copy::verify).isInstanceOf(ReplacedLeaderException.class);
        assertThat(copy.refusal()).returns(true, Refusal::needsGrant).returns(first.runId(),
                Refusal::leaseRunId);
        store.store().delete(List.of(Catalog.leaseOf(first.writerId())));
        store.grant("another process");
        assertThatThrownBy(copy::verify).isInstanceOf(ReplacedLeaderException.class);
        store.grant(copy.runId());
        assertThat(copy.verify().writerId()).isEqualTo(first.writerId());
        assertThat(copy.refusal()).isNull();
        assertThat(store.list(Catalog.grantOf(copy.runId()))).isEmpty();
        start(store, files, true).verify();
        assertThatThrownBy(start(store, files("/data"), true)::verify).hasMessageContaining("another copy");
    }

    @Test
    void aGrantDoesNotDisplaceAnOriginalThatHasWrittenSince() throws Exception {
        StoreRegistration original = original();
        StoreRegistration copy = start(store, copyOfTheFiles(), true);
        original.renewIfInUse();
        store.grant(copy.runId());
        assertThatThrownBy(copy::verify).hasMessageContaining("another copy");
        assertThat(copy.refusal()).returns("", Refusal::leaseRunId);
        assertThat(original.renewIfInUse()).isTrue();
    }

    @Test
    void disksOfAnEarlierReleaseAreTheOriginal() throws Exception {
        original();
        disk.delete(Path.of("/data", OriginFiles.NAME));
        start(store, files("/data"), true).verify();
        assertThatThrownBy(start(store, copyOfTheFiles(), true)::verify).hasMessageContaining("are a copy");
    }

    @Test
    void aBrokerWithoutTieredTopicsWritesNothing() throws IOException {
        assertThat(start(store, files("/data"), false).renewIfInUse()).isFalse();
        assertThat(store.list("")).isEmpty();
    }

    @Test
    void aRestartedBrokerIsTheSameWriter() throws IOException {
        Token first = original().verify();
        for (int i = 0; i < 40; i++)
            assertThat(start(store, files("/data"), true).verify().writerId()).isEqualTo(first.writerId());
    }

    @Test
    void anEmptyMountPointIsNotTakenForTheStore() throws IOException {
        original();
        Catalog mountPoint = store("/unmounted");
        assertThatThrownBy(start(mountPoint, files("/data"), true)::verify)
                .hasMessageContaining("not the one");
        assertThatThrownBy(start(mountPoint, files("/new machine"), true)::verify)
                .hasMessageContaining("--init");
        assertThat(mountPoint.list("")).isEmpty();
        start(store, files("/data"), true).verify();
        start(store, files("/new machine"), true).verify();
    }

    @Test
    void aBrokerOfANewClusterDoesNotInitializeAStoreThatOnlyItSees() throws IOException {
        Catalog mountPoint = store("/unmounted");
        StoreRegistration unmounted = startOneOfThree(1, mountPoint);
        StoreRegistration second = startOneOfThree(2, store);
        startOneOfThree(3, store);
        second.verify();
        for (int i = 0; i < 2; i++)
            assertThatThrownBy(unmounted::verify).hasMessageContaining("no other broker");
        assertThat(mountPoint.identity()).isEmpty();
        startOneOfThree(1, store).verify();
    }

    @Test
    void aBrokerThatStartsAfterTheFirstTopicConfirmsTheStoreForAnEarlierOne() throws IOException {
        StoreRegistration first = startOneOfThree(1, store);
        StoreRegistration late = startOneOfThree(2, store, Events.topic(new Uuid(7, 7), "orders"),
                Events.config(ConfigResourceType.TOPIC, "orders", Map.of("remote.storage.enable", "true")));
        assertThatThrownBy(late::verify).hasMessageContaining("--init");
        first.verify();
        late.verify();
    }

    @Test
    void aStoreThatOnlyOneBrokerSeesIsUsedOnceAnOperatorHasInitializedIt() throws IOException {
        StoreRegistration alone = startOneOfThree(1, store);
        assertThatThrownBy(alone::verify).hasMessageContaining("--init");
        store.initialize("declared");
        alone.verify();
    }

    @Test
    void theStoreOfAnotherClusterIsNotTakenForTheOwnOne() throws IOException {
        original();
        Catalog other = store("/other");
        other.initialize("other");
        assertThatThrownBy(start(other, files("/data"), true)::verify).hasMessageContaining("not the one");
    }

    @Test
    void aStoreThatWasAwayAtTheFirstStartIsInitializedLater() throws IOException {
        start(store, files("/data"), false).renewIfInUse();
        start(store, files("/data"), true).verify();
        assertThat(store.identity()).isPresent();
    }

    @Test
    void aStoreOfAnEarlierReleaseGetsAnIdentity() throws IOException {
        store.store().put("topics/orders/id/0/leader-0000000000", Contents.of(ByteBuffer.allocate(2)));
        start(store, files("/data"), true).verify();
        assertThat(store.identity()).isPresent();
    }

    @Test
    void aLostIdentityIsWrittenAgain() throws IOException {
        StoreRegistration writer = original();
        String id = store.identity().orElseThrow();
        store.store().delete(List.of("catalog/identity"));
        writer.renewIfInUse();
        assertThat(store.identity()).contains(id);
    }

    @Test
    void aSnapshotOfARunningBrokerIsRefusedAfterOneInterval() throws IOException {
        StoreRegistration original = original();
        WriterFiles copy = copyOfTheDisk();
        original.renewIfInUse();
        for (int i = 0; i < 3; i++)
            assertThatThrownBy(start(store, copy, true)::verify).isInstanceOf(ReplacedLeaderException.class);
        assertThat(original.renewIfInUse()).isTrue();
    }

    @Test
    void ofTwoEqualDisksOnlyTheFirstWritesUntilItsLeaseIsReleased() throws IOException {
        String writerId = original().verify().writerId();
        StoreRegistration copy = start(store, copyOfTheDisk(), true);
        copy.verify();
        StoreRegistration late = start(store, files("/data"), true);
        assertThatThrownBy(late::verify).hasMessageContaining("--take-over");
        assertThatThrownBy(late::requireNotReplaced).isInstanceOf(ReplacedLeaderException.class);
        store.store().delete(List.of(Catalog.leaseOf(writerId)));
        late.verify();
        late.requireNotReplaced();
        assertThatThrownBy(copy::renewIfInUse).isInstanceOf(ReplacedLeaderException.class);
    }

    @Test
    void aRunningBrokerThatTheMetadataLacksIsOfAnotherClusterWhateverItsIds() throws IOException {
        Token running = original().verify();
        StoreRegistration fresh = start(store, files("/fresh"), true);
        fresh.verify();
        assertThat(fresh.isOfAnotherCluster(running)).isTrue();
        scheduler.shard("timer").schedule(4 * INTERVAL_MS, () -> {});
        scheduler.runForMs(4 * INTERVAL_MS, 100);
        assertThat(fresh.isOfAnotherCluster(running)).as("its store may be slow").isTrue();
        scheduler.shard("timer").schedule(12 * INTERVAL_MS, () -> {});
        scheduler.runForMs(12 * INTERVAL_MS, 100);
        assertThat(fresh.isOfAnotherCluster(running)).as("its disk may have been replaced").isFalse();
    }

    @Test
    void aDamagedIdentityOrLeaseIsReportedWithItsRemedy() throws IOException {
        StoreRegistration writer = original();
        for (String name : List.of("catalog/identity", Catalog.leaseOf(writer.writerId()))) {
            store.store().put(name, Contents.of(ByteBuffer.allocate(2)));
            assertThatThrownBy(writer::renewIfInUse).hasMessageContainingAll(name, "delete that object");
            store.store().delete(List.of(name));
            assertThat(writer.renewIfInUse()).isTrue();
        }
    }

    @Test
    void aDamagedFileIsNotTakenForANewDisk() throws IOException {
        original();
        new AtomicFile(disk, Path.of("/data", WriterFiles.NAME)).write("{");
        assertThatThrownBy(start(store, files("/data"), true)::verify).hasMessageContaining(WriterFiles.NAME);
    }
}
