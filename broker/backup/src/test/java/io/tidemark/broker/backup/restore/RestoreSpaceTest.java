package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.job.DiskReport;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Sizes are in MiB, and each disk has a floor of 100. */
class RestoreSpaceTest {
    private static final long MIB = 1 << 20;

    private final SortedMap<Integer, DiskReport.Builder> brokers = new TreeMap<>();
    private final SimulatedClock clock = new SimulatedClock();

    private DiskReport.Directory.Builder disk(int broker, String path, long room) {
        return brokers.computeIfAbsent(broker, _ -> DiskReport.newBuilder()).addDirectoriesBuilder()
                .setPath(path)
                .setVolume(broker + path).setFloorBytes(100 * MIB).setFreeBytes((100 + room) * MIB);
    }

    private SortedMap<Integer, DiskReport> reports() {
        SortedMap<Integer, DiskReport> reports = new TreeMap<>();
        brokers.forEach((id, report) -> reports.put(id, report.build()));
        return reports;
    }

    private static PlannedTopic topic(String name, int replicas, long... sizes) {
        return new PlannedTopic(
                RestoreTarget.newBuilder().setName(name).setReplicationFactor(replicas).build(),
                name, Map.of(),
                LongStream.of(sizes).mapToObj(each -> new SavedRange(0, 0, 1, 0, each * MIB)).toList(),
                false);
    }

    /** Returns the refusal; empty if the topics fit. */
    private String check(ClusterImage image, PlannedTopic... topics) {
        try {
            new SpaceForecast(List.of(topics), image, reports()).requireRoom("No.");
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private String checkNew(PlannedTopic... topics) {
        return check(ClusterImage.EMPTY, topics);
    }

    @Test
    void eachReplicaCountsOnTheSmallestDisk() {
        disk(1, "/a", 1_000);
        disk(2, "/a", 1_000);
        disk(3, "/a", 70);

        assertThat(checkNew(topic("t", 3, 32, 32, 64)))
                .contains("broker 3 with /a has 170 MiB free", "needs 130 MiB")
                .doesNotContain("broker 1");
        assertThat(checkNew(topic("t", 1, 32, 32, 64))).isEmpty();
        assertThat(checkNew(topic("t", 1, 40, 40, 40, 40))).contains("broker 3");
        assertThat(checkNew(topic("t", 1, 32), topic("u", 1, 32), topic("v", 1, 32))).isEmpty();
    }

    @Test
    void newReplicasGoToTheOpenDirectoriesWithTheFewestLogs() {
        disk(1, "/a", 1_000).setLogCount(5);
        DiskReport.Directory.Builder small = disk(1, "/b", 50);

        assertThat(checkNew(topic("t", 1, 30, 30))).contains("/b");
        small.setLogCount(5);
        assertThat(checkNew(topic("t", 1, 30, 30))).isEmpty();
        small.setLogCount(0).setCordoned(true);
        assertThat(checkNew(topic("t", 1, 300))).isEmpty();
    }

    @Test
    void brokersOnOneFileSystemShareItsRoom() {
        disk(1, "/a", 100).setVolume("shared");
        disk(2, "/b", 100).setVolume("shared");

        assertThat(checkNew(topic("t", 2, 60))).contains("needs 122 MiB");
    }

    @Test
    void aContinuedRestoreNeedsOnlyTheRestOfEachReplica() {
        ClusterImage image = ClusterImage.EMPTY.replay(List.of(MetadataRecord.newBuilder().setTopicCreated(
                TopicCreated.newBuilder().setName("t").setTopicId(UuidValues.of(new Uuid(1, 1)))).build()), 1)
                .after();
        disk(1, "/a", 30).addReplicasBuilder().setTopic("t").setBytes(480 * MIB);
        disk(2, "/a", -50);

        assertThat(check(image, topic("t", 1, 500))).isEmpty();
        disk(3, "/a", 30).addReplicasBuilder().setTopic("t").setBytes(400 * MIB);
        assertThat(check(image, topic("t", 2, 500))).contains("broker 3");
    }

    @Test
    void aLeaderStopsWhenOthersFillTheDiskOfAFollower() throws IOException {
        disk(1, "/a", 1_000).addReplicasBuilder().setTopic("t");
        disk(1, "/unrelated", -50);
        DiskReport.Directory.Builder follower = disk(2, "/a", 1_000);
        follower.addReplicasBuilder().setTopic("t");
        SpaceGuard guard = new SpaceGuard(_ -> reports(), Set.of("t"), clock);
        guard.admit(1 << 20);

        follower.setFreeBytes(100 * MIB);
        assertThatThrownBy(() -> {
            for (int i = 0; i < 16; i++)
                guard.admit(1 << 20);
        }).hasMessageContainingAll("has stopped", "broker 2");
    }

    @Test
    void aSlowRestoreMeasuresAgainAfterASecond() throws IOException {
        DiskReport.Directory.Builder disk = disk(1, "/a", 1_000);
        disk.addReplicasBuilder().setTopic("t");
        SpaceGuard guard = new SpaceGuard(_ -> reports(), Set.of("t"), clock);
        guard.admit(1);

        disk.setFreeBytes(100 * MIB);
        clock.advanceMs(SpaceGuard.REFRESH_MS);
        assertThatThrownBy(() -> guard.admit(1)).hasMessageContaining("has stopped");
    }
}
