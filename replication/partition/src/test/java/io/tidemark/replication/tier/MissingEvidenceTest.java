package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.FOLDER;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.request.LeaderResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing is deleted or hidden because a manifest, a part of a listing or a setting is missing. */
class MissingEvidenceTest {
    private final TieredReplica replica = new TieredReplica(CONFIG);
    private final OneReplica it = replica.it;

    private List<String> fill() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        return replica.segmentObjects();
    }

    private String manifest() throws IOException {
        return replica.folder().last(ObjectNames.MANIFEST).orElseThrow();
    }

    private void restart(int leaderEpoch) {
        it.restart();
        replica.lead(leaderEpoch);
        replica.retry();
    }

    private void repair() throws IOException {
        FolderRepair.of(replica.store, TieredReplica.LOCATION).rebuild().orElseThrow().change().run();
        replica.retry();
    }

    /** The leader neither deletes, nor uploads, nor passes off its disk as the whole log, until a repair. */
    private void assertStopsUntilRepaired(List<String> segments, String problem) throws IOException {
        long localStart = it.log.logStartOffset();
        restart(2);
        replica.write(50);
        replica.retry();
        assertThat(replica.status().problem()).contains(problem, "tidemark tier repair");
        assertThat(replica.segmentObjects()).isEqualTo(segments);
        assertThat(it.log.logStartOffset()).isEqualTo(localStart);
        assertThat(replica.earliest()).isEqualTo(-1);
        assertThatThrownBy(() -> replica.folder().orphans(true)).isInstanceOf(DamagedObjectException.class);
        repair();
        assertThat(replica.status().problem()).isNull();
        assertThat(replica.offsetsFrom(replica.earliest())).isEqualTo(range(0, 150));
        replica.assertNothingIsLeftOver();
    }

    @Test
    void segmentsOutliveALostManifest() throws IOException {
        List<String> segments = fill();
        replica.delete(List.of(manifest()));
        assertStopsUntilRepaired(segments, "is missing");
    }

    @Test
    void aDamagedManifestIsNotActedOn() throws IOException {
        List<String> segments = fill();
        String name = FOLDER + manifest();
        String text = StandardCharsets.UTF_8.decode(replica.store.read(name, 0, 1 << 20)).toString();
        replica.store.put(name, Contents.of(
                StandardCharsets.UTF_8.encode(text.replace("\"logStartOffset\":0", "\"logStartOffset\":8"))));
        assertStopsUntilRepaired(segments, "checksum");
    }

    @Test
    void aDamagedClaimIsNotActedOn() throws IOException {
        List<String> segments = fill();
        replica.put(ObjectNames.OWNER);
        restart(2);
        assertThat(replica.status().problem()).contains("owner is damaged");
        assertThat(replica.segmentObjects()).isEqualTo(segments);
        repair();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
    }

    @Test
    void anOwnerThatIsDamagedWhileItLeadsIsReportedWithItsRemedy() throws IOException {
        fill();
        replica.put(ObjectNames.OWNER);
        replica.write(50);
        replica.retry();
        assertThat(replica.status().problem()).contains("owner is damaged", "'tidemark tier repair t'");
        repair();
        replica.retry();
        assertThat(replica.status().pendingBytes()).isZero();
    }

    @Test
    void theDamagedClaimOfThePresentEpochIsRepaired() throws IOException {
        fill();
        replica.put(ObjectNames.leader(1));
        restart(1);
        assertThat(replica.status().problem()).contains("is damaged", "'tidemark tier repair t'");
        repair();
        assertThat(replica.status().problem()).isNull();
    }

    @Test
    void aRebuiltManifestEqualsTheLostOneWithoutDivergedSegments() throws IOException {
        fill();
        long cut = replica.remote().segments().get(5).baseOffset() + 2;
        it.follow(2, 2);
        it.run(() -> new LogTruncation(it.log).truncateFullyAndStartAt(cut, null));
        it.lead(3, 1);
        replica.write(30);
        replica.settle();
        RemoteLog lost = replica.remote();
        assertThat(FolderRepair.of(replica.store, TieredReplica.LOCATION).rebuild()).isEmpty();
        replica.delete(List.of(manifest()));
        repair();
        // Only a manifest has the arrivals; the times of the objects take their place.
        assertThat(replica.remote()).usingRecursiveComparison().ignoringFields("segments.arrivalMs")
                .isEqualTo(lost);
        assertThat(replica.remote().segments()).allMatch(each -> each.arrivalMs() > 0);
    }

    @Test
    void anEmptyLeaderDoesNotStartOverOverALostManifest() throws IOException {
        List<String> segments = fill();
        long stored = replica.remote().endOffset();
        replica.delete(List.of(manifest()));
        TieredReplica empty = new TieredReplica(CONFIG, replica.store, 1);
        empty.lead(1_001);
        empty.retry();
        assertThat(empty.it.produce(1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(replica.segmentObjects()).isEqualTo(segments);
        repair();
        empty.retry();
        assertThat(empty.offsetsFrom(0)).isEqualTo(range(0, stored));
    }

    /** So it is in a copy that was made of a bucket while a leader was writing. */
    @Test
    void segmentsAfterAnOutdatedManifestAreListedAgain() throws IOException {
        fill();
        String outdated = FOLDER + manifest();
        ByteBuffer content = replica.store.read(outdated, 0, 1 << 20);
        replica.write(100);
        replica.settle();
        replica.delete(List.of(manifest()));
        replica.store.put(outdated, Contents.of(content));
        restart(2);
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 200));
        replica.assertNothingIsLeftOver();
    }

    static Stream<UnaryOperator<List<StoredObject>>> shortListings() {
        return Stream.of(_ -> List.of(), all -> all.subList(0, Math.min(4, all.size())),
                all -> all.subList(0, Math.max(0, all.size() - 2)), FaultyStore::withoutNewestManifest);
    }

    @ParameterizedTest
    @MethodSource("shortListings")
    void incompleteListingsChangeNothing(UnaryOperator<List<StoredObject>> leaves) throws IOException {
        List<String> segments = fill();
        replica.faulty.shortenListings(Integer.MAX_VALUE, leaves);
        restart(2);
        assertThat(replica.status().problem()).isNotNull();
        assertThat(replica.segmentObjects()).isEqualTo(segments);
        replica.faulty.heal();
        replica.retry();
        assertThat(replica.offsetsFrom(replica.earliest())).isEqualTo(range(0, 100));
    }

    @Test
    void aManifestThatAListingHasHiddenIsNotLeftBehind() throws IOException {
        replica.claim(50);
        RemotePartition objects = new RemotePartition(replica.faulty, replica.writer,
                replica.it.scheduler.clock(), TieredReplica.LOCATION,
                51);
        objects.load(RemotePartition.LocalLog.none(), found -> found);
        replica.faulty.shortenListings(1, FaultyStore::withoutNewestManifest);
        objects.deleteUnlisted();
        replica.assertNothingIsLeftOver();
    }

    @Test
    void aManifestThatNoListingShowsIsFoundByItsName() throws IOException {
        fill();
        RemotePartition previous = replica.claim(1);
        previous.save(replica.remote().startingAt(30));
        replica.faulty.shortenListings(2, FaultyStore::withoutNewestManifest);
        restart(2);
        assertThat(replica.earliest()).isEqualTo(30);
    }

    @Test
    void aListingDoesNotHideTheSuccessorFromAReplacedLeader() throws IOException {
        replica.lead(1);
        replica.claim(2);
        replica.faulty.shortenListings(Integer.MAX_VALUE, all -> all.stream()
                .filter(each -> !each.name().endsWith(ObjectNames.leader(2))).toList());
        replica.write(100);
        replica.retry();
        assertThat(it.log.logStartOffset()).isZero();
    }

    @Test
    void divergedSegmentsOutliveTheirList() throws IOException {
        fill();
        String diverged = replica.remote().segments().getLast().name() + ObjectNames.LOG;
        it.follow(2, 2);
        it.run(() -> new LogTruncation(it.log).truncateFullyAndStartAt(40, null));
        it.lead(3, 1);
        replica.write(100);
        replica.settle();
        replica.delete(replica.folder().named(ObjectNames.DIVERGED));
        restart(4);
        assertThat(replica.segmentObjects()).contains(diverged);
        assertThat(replica.folder().orphans(false)).isEmpty();
        assertThat(replica.folder().orphans(true)).contains(diverged);
    }

    @Test
    void aLeaderWhoseClaimWasDeletedMakesItAgain() throws IOException {
        fill();
        replica.delete(List.of(ObjectNames.OWNER, ObjectNames.leader(1)));
        replica.write(50);
        replica.retry();
        assertThat(replica.status().pendingBytes()).isZero();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 150));
    }

    @Test
    void aNewFollowerDoesNotTakeAnEmptyListingForAnEmptyStore() throws IOException {
        fill();
        TieredReplica follower = new TieredReplica(CONFIG, replica.store, 1);
        follower.faulty.shortenListings(Integer.MAX_VALUE, _ -> List.of());
        assertDoesNotBeginAt(it.log.logStartOffset(), follower.it);
    }

    private static void assertDoesNotBeginAt(long leaderStartOffset, OneReplica follower) {
        follower.follow(2, 1);
        follower.run(() -> follower.partition.fetching().fetched(
                Objects.requireNonNull(follower.partition.fetching().nextFetch()),
                new LeaderResponse(Errors.OFFSET_OUT_OF_RANGE, -1, leaderStartOffset, null,
                        ByteBuffer.allocate(0))));
        follower.passMs(1_000);
        assertThat(follower.log.logEndOffset()).isZero();
    }

    @Test
    void aBrokerWithoutTheSettingsOfTheStoreKeepsAllAndHidesNothing() throws IOException {
        fill();
        long localStart = it.log.logStartOffset();
        replica.hasStore = false;
        restart(2);
        replica.reconfigure(CONFIG.with(new Retention(-1, 1_000)));
        replica.write(50);
        it.run(() -> it.partition.deleteRecords(120, 1_000, (_, _) -> {}));
        it.run(() -> it.partition.applyRetention());
        replica.settle();
        assertThat(it.log.logStartOffset()).isEqualTo(localStart);
        assertThat(replica.earliest()).isEqualTo(-1);
        assertThat(it.consumerFetches(0, false).error()).as("no reset of the offset").isEqualTo(Errors.NONE);
        assertThat(replica.status().problem()).contains("remote.log.storage.url");
    }

    @Test
    void anEmptyReplicaWithoutTheSettingsOfTheStoreNeitherLeadsNorSkipsRecords() {
        replica.hasStore = false;
        restart(5);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        it.restart();
        assertDoesNotBeginAt(80, it);
    }
}
