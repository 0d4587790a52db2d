package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.FOLDER;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.FakeWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Folders that the release before claims with tokens and checksums has written, and leaders of both releases in turn. */
class EarlierLayoutTest {
    private final TieredReplica replica = new TieredReplica(CONFIG);

    private void put(String name, String text) throws IOException {
        replica.store.put(FOLDER + name, Contents.of(StandardCharsets.UTF_8.encode(text)));
    }

    private String withoutChecksum(String name) throws IOException {
        return StandardCharsets.UTF_8.decode(replica.store.read(FOLDER + name, 0, 1 << 20)).toString()
                .replaceFirst(",\"crc32c\":\"[0-9a-f]{8}\"", "");
    }

    /** Does what a leader of that release does when it begins. It neither reads nor writes {@code owner}. */
    private void beginAsEarlierRelease(int leaderEpoch) throws IOException {
        PartitionFolder before = replica.folder();
        put(ObjectNames.leader(leaderEpoch), "{}");
        put(ObjectNames.numbered(ObjectNames.MANIFEST, leaderEpoch, 0),
                withoutChecksum(before.last(ObjectNames.MANIFEST).orElseThrow()));
        replica.delete(before.named(ObjectNames.MANIFEST));
        replica.delete(before.named(ObjectNames.LEADER));
    }

    private void fill() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
    }

    @Test
    void aFolderWithoutTokensAndChecksumsIsReadAndContinued() throws IOException {
        fill();
        beginAsEarlierRelease(2);
        replica.delete(List.of(ObjectNames.OWNER));
        for (String each : replica.segmentObjects()) {
            if (each.endsWith(ObjectNames.INDEX))
                put(each, withoutChecksum(each));
        }
        replica.it.restart();
        replica.lead(3);
        replica.write(50);
        replica.settle();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 150));
        replica.assertNothingIsLeftOver();
    }

    @Test
    void leadersOfBothReleasesTakeTurns() throws IOException {
        fill();
        for (int epoch = 2; epoch < 8; epoch += 2) {
            long uploaded = replica.remote().endOffset();
            beginAsEarlierRelease(epoch);
            replica.write(50);
            replica.settle();
            assertThat(replica.it.log.logStartOffset())
                    .as("the replaced leader keeps what it has not uploaded")
                    .isEqualTo(uploaded);
            replica.lead(epoch + 1);
            replica.settle();
            assertThat(replica.it.log.logStartOffset()).isGreaterThan(uploaded);
        }
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 250));
        replica.assertNothingIsLeftOver();
    }

    @Test
    void theOwnerIsOutdatedAfterARestoreByTheEarlierRelease() throws IOException {
        fill();
        beginAsEarlierRelease(1_001);
        TieredReplica upgraded = new TieredReplica(CONFIG, replica.store, 1, new FakeWriter("new", "other"));
        upgraded.it.run(() -> new LogTruncation(upgraded.it.log).truncateFullyAndStartAt(95, null));
        upgraded.lead(1_002);
        upgraded.settle();
        assertThat(upgraded.status().problem()).isNull();
        assertThat(upgraded.earliest()).isZero();
    }
}
