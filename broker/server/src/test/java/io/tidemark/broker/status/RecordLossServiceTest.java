package io.tidemark.broker.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.OperationClient;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.status.LossesPart;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.ReplicaLoss;
import io.tidemark.replication.directory.RecordLosses;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecordLossServiceTest {
    private static final TopicIdPartition ID = OneReplica.id();
    private static final long EPOCH = 10;

    private final OneReplica replica = new OneReplica();
    private ClusterImage image = ClusterImage.EMPTY.replay(Events.registered(OneReplica.SELF, EPOCH))
            .replay(Events.unfenced(OneReplica.SELF, EPOCH)).replay(Events.registered(2, 20))
            .replay(Events.unfenced(2, 20));
    private RecordLosses losses;
    private RecordLossService service;

    /** The broker starts after a power failure, so its one log is suspected. */
    @BeforeEach
    void start() {
        replica.disk.syncEverything();
        replica.disk.powerFailure(new SeededRandomness(1));
        replica.restart();
        losses = replica.store.losses();
        service = new RecordLossService(OneReplica.SELF, losses, () -> image, replica.shard,
                replica.scheduler.clock());
        service.begin();
    }

    private void create(Uuid topicId, int partitions, int broker) {
        image = image.replay(Events.topic(topicId, ID.topic()));
        for (int i = 0; i < partitions; i++)
            image = image.replay(Events.created(Events.partition(topicId, i, broker)));
    }

    private List<ReplicaLoss> listed() {
        List<ReplicaLoss> listed = new ArrayList<>();
        OperationClient.askAboutCluster(service,
                status -> listed.addAll(status.get(LossesPart.class).getLossesList()));
        return listed;
    }

    @Test
    void aSuspicionIsListedAndCountedOnlyOnceTheReplicaLeadsAndThenForADay() throws InterruptedException {
        create(ID.topicId(), 1, OneReplica.SELF);
        service.onRegistered(EPOCH);
        replica.passMs(RecordLossService.CLEANUP_MS);
        assertThat(listed()).isEmpty();

        replica.lead(1, OneReplica.SELF);
        assertThat(listed()).containsExactly(ReplicaLoss.newBuilder().setTopic(ID.topic())
                .setState(ReplicaLoss.State.POSSIBLY_LOST).setCause(ReplicaLoss.Cause.POWER_FAILURE).build());
        MetricPage page = new MetricPage();
        service.metrics().getFirst().addTo(page);
        assertThat(page.toString()).contains("tidemark_record_loss_partitions{state=\"possibly_lost\"} 1",
                "tidemark_record_loss_partitions{state=\"lost\"} 0");

        replica.scheduler.clock().jumpWallMs(RecordLosses.KEPT_MS);
        replica.passMs(RecordLossService.CLEANUP_MS + 1);
        assertThat(listed()).isEmpty();
    }

    @Test
    void aLossOutlastsAReassignmentButNotItsTopic() {
        create(ID.topicId(), 1, 2);
        service.onRegistered(EPOCH);
        losses.addTruncated(ID, 1, 5);
        replica.passMs(RecordLossService.CLEANUP_MS);
        assertThat(losses.all()).hasSize(1);
        assertThat(listed()).hasSize(1);

        image = image.replay(Events.topicDeleted(ID.topicId()));
        create(new Uuid(7, 7), 1, OneReplica.SELF);
        assertThat(listed()).isEmpty();
        replica.passMs(RecordLossService.CLEANUP_MS);
        assertThat(losses.all()).isEmpty();
    }

    @Test
    void anImageFromBeforeTheRegistrationRemovesNothing() {
        service.onRegistered(EPOCH + 1);
        replica.passMs(RecordLossService.CLEANUP_MS);
        assertThat(losses.all()).hasSize(1);
    }

    @Test
    void theListIsBounded() {
        create(ID.topicId(), NodeStatusApi.MAX_PARTITIONS + 1, OneReplica.SELF);
        for (int i = 0; i <= NodeStatusApi.MAX_PARTITIONS; i++)
            losses.addTruncated(new TopicIdPartition(ID.topicId(), i, ID.topic()), 0, 1);
        assertThat(listed()).hasSize(NodeStatusApi.MAX_PARTITIONS);
    }
}
