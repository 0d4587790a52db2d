package io.tidemark.broker.repair;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.Waits;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.ScrubRequest;
import io.tidemark.common.status.ScrubStatus;
import io.tidemark.common.system.SystemClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker with closed segments in the logs of two topics. */
class RequestedScrubsTest {
    private static final int SEGMENT_BYTES = 1 << 20;

    @TempDir
    private Path root;

    private TestBroker broker;
    private RequestedScrubs scrubs;
    private Uuid id = Uuid.ZERO_UUID;

    @BeforeEach
    void fill() throws Exception {
        broker = new TestBroker(root);
        for (String topic : List.of("a", "b")) {
            id = broker.topic(topic, 1, Map.of("segment.bytes", Integer.toString(SEGMENT_BYTES)));
            for (int i = 0; i < 25; i++)
                write(broker, BY_ID_VERSION, topic, id, 0, MemoryRecords.withRecords(Compression.NONE,
                        new SimpleRecord(T0, new byte[100_000])));
        }
        scrubs = new RequestedScrubs(shard(), SystemClock.INSTANCE, broker.host);
    }

    @AfterEach
    void close() throws InterruptedException {
        CountDownLatch released = new CountDownLatch(1);
        broker.host.stop(released::countDown);
        assertThat(released.await(20, TimeUnit.SECONDS)).isTrue();
        broker.close();
    }

    private Shard shard() {
        return broker.host.shards().getFirst().shard();
    }

    private ScrubStatus progress(long scrub, String... topics) {
        CompletableFuture<ScrubStatus> status = new CompletableFuture<>();
        scrubs.progress(ScrubRequest.newBuilder().setId(scrub).addAllTopics(List.of(topics)).build(),
                status::complete);
        return status.join();
    }

    @Test
    void aRepeatedRequestShowsTheProgressOfTheSameScrub() throws InterruptedException {
        Waits.until("all is read", () -> progress(1).getDone());
        ScrubStatus all = progress(1);
        assertThat(all.getLogs()).isEqualTo(2);
        assertThat(all.getLogsRead()).isEqualTo(2);
        assertThat(all.getFound()).isZero();
        assertThat(progress(1)).isEqualTo(all);
        Waits.until("one topic is read", () -> progress(2, "b").getDone());
        assertThat(progress(2, "b").getLogs()).isEqualTo(1);
    }

    @Test
    void tooManyScrubsAreRefused() {
        for (int i = 0; i < RequestedScrubs.MAX_SCRUBS; i++)
            assertThat(progress(i).getRefused()).isFalse();
        assertThat(progress(RequestedScrubs.MAX_SCRUBS).getRefused()).isTrue();
    }

    /** The metadata has the replica as damaged, and this process does not know more. */
    @Test
    void aReplicaThatWasDamagedBeforeTheStartIsReadAgain() throws InterruptedException {
        DamagedReplicas damaged = new DamagedReplicas(SystemClock.INSTANCE);
        DamageRecheck recheck = new DamageRecheck(TestBroker.SELF, broker.host, damaged);
        ClusterImage image = ClusterImage.EMPTY.replay(Events.registered(TestBroker.SELF, 7))
                .replay(Events.unfenced(TestBroker.SELF, 7))
                .replay(Events.topic(id, "b")).replay(Events.created(Events.partition(id, 0, TestBroker.SELF)
                        .addDirectories(0)
                        .addDirectories(ReplicaDirectories.DAMAGED.getLeastSignificantBits())));
        recheck.onRegistered(6, image);
        assertThat(damaged.lasting()).as("the image is older than the registration").isEmpty();
        recheck.onRegistered(7, image);
        assertThat(damaged.lasting()).hasSize(1);
        Waits.until("it was read", () -> damaged.lasting().isEmpty());
    }
}
