package io.tidemark.common.admin.health.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotSupported;
import io.tidemark.common.admin.health.ObservedQuorum.Lost;
import io.tidemark.common.admin.health.ObservedQuorum.Unknown;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class QuorumReaderTest {
    private static NodeStatusResult status(boolean isReady, long silentMs) {
        return new Answered(StatusParts.EMPTY
                .with(NodeStatusResponse.newBuilder().setReady(isReady).setControllerSilentMs(silentMs)
                        .addAllVoterIds(List.of(1, 2, 3)).build()),
                0, 0);
    }

    private static Supplier<KafkaFuture<QuorumInfo>> failed(Exception cause) {
        KafkaFutureImpl<QuorumInfo> description = new KafkaFutureImpl<>();
        description.completeExceptionally(cause);
        return () -> description;
    }

    @Test
    void nodesWithoutControllersAreBelievedWithoutARequest() {
        assertThat(new QuorumReader(List.of(status(false, 9_000), status(false, 8_000)))
                .read(() -> fail("The request would block its connection until it times out")))
                .isEqualTo(new Lost(8_000L, List.of(1, 2, 3)));
    }

    @Test
    void oneNodeInContactIsEnoughToAskTheController() {
        assertThat(new QuorumReader(List.of(status(false, 9_000), status(true, 20)))
                .read(failed(new ClusterAuthorizationException("asked"))))
                .isEqualTo(new Unknown("asked", false));
    }

    @Test
    void aDescriptionThatTimesOutMeansALostMajorityUnlessNodesAreInContact() {
        TimeoutException timeout = new TimeoutException("too late");
        assertThat(new QuorumReader(List.of(new NotSupported())).read(failed(timeout)))
                .isEqualTo(new Lost(null, List.of()));
        assertThat(new QuorumReader(List.of(status(true, 2_000))).read(failed(timeout)))
                .isEqualTo(new Lost(2_000L, List.of(1, 2, 3)));
        assertThat(new QuorumReader(List.of(status(true, 20))).read(failed(timeout)))
                .isInstanceOfSatisfying(Unknown.class, unknown -> assertThat(unknown.isTrouble()).isTrue());
    }

    @Test
    void aMissingPermissionIsNoTrouble() {
        assertThat(new QuorumReader(List.of(status(true, 20)))
                .read(failed(new ClusterAuthorizationException("no"))))
                .isEqualTo(new Unknown("no", false));
    }
}
