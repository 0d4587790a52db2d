package io.tidemark.controller.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.FeatureRanges;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.identity.KnownControllers.ControllerInfo;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Tests the exchange of hellos between controllers, and between brokers and controllers. */
class HelloTest {
    private static final SimulatedDisk DISK = new SimulatedDisk(1);
    private static final Uuid DIRECTORY_1 = new Uuid(1, 1);
    private static final Uuid DIRECTORY_2 = new Uuid(2, 2);
    private static final ActiveController ACTIVE = ActiveController.newBuilder().setNodeId(1).setEpoch(7)
            .build();
    private static final ClusterImage IMAGE = ClusterImage.EMPTY
            .replay(Events.clusterFormed("ours"))
            .replay(Events.voterAdded(2, DIRECTORY_2));

    private static ControllerIdentity identity(int nodeId, Uuid directory, String clusterId) {
        return new ControllerIdentity(new VoterFile(nodeId, directory, clusterId), DISK, Path.of("/data"),
                new MetadataLogDirectory(DISK, Path.of("/"), List.of()), Runnable::run,
                new FailingFaultHandler());
    }

    private static HelloRequest hello(int nodeId, Uuid directory, String clusterId) {
        return new ControllerHandshake(identity(nodeId, directory, clusterId), new KnownControllers(),
                () -> ClusterImage.EMPTY)
                .hello();
    }

    private static HelloResponse answer(HelloRequest hello) {
        return new HelloHandler(identity(1, DIRECTORY_1, "ours"), List::of).handle(hello, IMAGE, ACTIVE);
    }

    private static void requireRefused(HelloRequest hello, String... why) {
        HelloResponse response = answer(hello);
        assertThat(response.getStatus()).isEqualTo(CallStatus.REFUSED);
        assertThat(response.getRefusal()).contains(why);
        assertThat(new ControllerHandshake(identity(9, new Uuid(9, 9), ""), new KnownControllers(),
                () -> ClusterImage.EMPTY)
                .rejectionReason("somewhere", response)).contains(why);
    }

    @Test
    void aNodeWithTheKnownDirectoryIsAcceptedAndGetsTheActiveController() {
        HelloResponse response = answer(hello(2, DIRECTORY_2, "ours"));
        assertThat(response).isEqualTo(HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                .setClusterId("ours")
                .setNodeId(1).setDirectoryId(DirectoryIds.of(DIRECTORY_1))
                .setKnownDirectoryId(DirectoryIds.of(DIRECTORY_2)).setActiveController(ACTIVE)
                .setMetadataEndOffset(IMAGE.endOffset())
                .addAllFeatures(FeatureRanges.ANNOUNCED).build());
        assertThat(answer(hello(2, DIRECTORY_2, "")).getStatus()).isEqualTo(CallStatus.ANSWERED);
        assertThat(answer(hello(3, new Uuid(3, 3), "")).getStatus()).isEqualTo(CallStatus.ANSWERED);
    }

    @Test
    void aBrokerNeedsNoDirectoryEvenWithAVotersNodeId() {
        assertThat(answer(hello(2, Uuid.ZERO_UUID, "ours")).getStatus()).isEqualTo(CallStatus.ANSWERED);
    }

    @Test
    void aNodeOfAnotherClusterIsRefused() {
        requireRefused(hello(2, DIRECTORY_2, "theirs"), "Node 2", "theirs", "ours");
        requireRefused(hello(5, Uuid.ZERO_UUID, "theirs"), "Node 5", "theirs", "ours");
    }

    @Test
    void aVoterWithAnotherDirectoryIsRefused() {
        requireRefused(hello(2, new Uuid(5, 5), ""), DIRECTORY_2.toString(), "Remove voter 2");
    }

    @Test
    void aVoterThatWasReplacedAfterThisImageIsAccepted() {
        HelloRequest.Builder replaced = hello(2, new Uuid(5, 5), "ours").toBuilder();
        requireRefused(replaced.setMetadataEndOffset(IMAGE.endOffset()).build(), "Remove voter 2");
        assertThat(answer(replaced.setMetadataEndOffset(IMAGE.endOffset() + 1).build()).getStatus())
                .isEqualTo(CallStatus.ANSWERED);
    }

    @Test
    void theCallerRefusesAVoterWithAnotherDirectoryToo() {
        ControllerHandshake caller = new ControllerHandshake(identity(1, DIRECTORY_1, "ours"),
                new KnownControllers(), () -> IMAGE);
        HelloResponse response = new HelloHandler(identity(2, new Uuid(5, 5), "ours"), List::of)
                .handle(caller.hello(), ClusterImage.EMPTY, ACTIVE);
        assertThat(caller.rejectionReason("somewhere", response)).contains("might vote twice");
    }

    @Test
    void aControllerBeforeThePreviousReleaseIsRefusedInBothDirections() {
        HelloRequest.Builder peer = hello(2, DIRECTORY_2, "ours").toBuilder().clearFeatures();
        peer.addFeaturesBuilder().setName("mirror.revision").setMinLevel(1).setMaxLevel(1);
        requireRefused(peer.build(), "Node 2", "to 1.2.0 first", "stop all nodes");
        ControllerHandshake caller = new ControllerHandshake(identity(2, DIRECTORY_2, "ours"),
                new KnownControllers(), () -> IMAGE);
        HelloResponse.Builder response = answer(caller.hello()).toBuilder().clearFeatures()
                .addAllFeatures(peer.getFeaturesList());
        assertThat(caller.rejectionReason("somewhere", response.build())).contains("Node 1", "1.2.0");

        peer.addFeaturesBuilder().setName("write.settings").setMinLevel(1).setMaxLevel(1);
        assertThat(answer(peer.build()).getStatus()).isEqualTo(CallStatus.ANSWERED);
        assertThat(caller.rejectionReason("somewhere", response.addFeatures(peer.getFeatures(1)).build()))
                .isNull();
    }

    @Test
    void theCallerRefusesAControllerThatLacksTheLevelToo() {
        ControllerHandshake caller = new ControllerHandshake(identity(2, DIRECTORY_2, "ours"),
                new KnownControllers(),
                () -> IMAGE.replay(Events.featureLevel("metadata.version", 99)));
        assertThat(caller.rejectionReason("somewhere", answer(caller.hello()))).contains("Controller 1",
                "level 99 of metadata.version");
    }

    @Test
    void anotherControllerWithThisOnesNodeIdIsRefused() {
        requireRefused(hello(1, new Uuid(5, 5), "ours"), "node.id of its own");
    }

    @Test
    void controllersFromBeforeAndAfterARecoveryRefuseEachOther() {
        ControllerIdentity recovered = identity(3, new Uuid(3, 3), "");
        recovered.onClusterId("ours", 77);
        HelloHandler handler = new HelloHandler(recovered, List::of);
        ControllerHandshake caller = new ControllerHandshake(recovered, new KnownControllers(), () -> IMAGE);

        assertThat(handler.handle(hello(2, DIRECTORY_2, "ours"), IMAGE, ACTIVE).getRefusal())
                .contains("Controller 2 belongs to a former quorum", "77")
                .containsSubsequence("quorum remove", "start it", "quorum add");
        requireRefused(caller.hello(), "Controller 1 belongs to a former quorum");
        assertThat(caller.rejectionReason("an earlier release", answer(hello(3, new Uuid(3, 3), "ours"))))
                .contains("Controller 1 belongs to a former quorum");
        assertThat(List.of(hello(4, new Uuid(4, 4), ""), hello(2, Uuid.ZERO_UUID, "ours")))
                .as("a new voter, and a broker")
                .allMatch(each -> handler.handle(each, IMAGE, ACTIVE).getStatus() == CallStatus.ANSWERED);
    }

    @Test
    void theCallerValidatesItsPeerAndRecordsItsIdentity() {
        KnownControllers others = new KnownControllers();
        ControllerHandshake handshake = new ControllerHandshake(identity(2, DIRECTORY_2, "ours"), others,
                () -> ClusterImage.EMPTY);
        HelloResponse.Builder response = HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                .setNodeId(1)
                .setDirectoryId(DirectoryIds.of(DIRECTORY_1)).setClusterId("theirs")
                .addAllFeatures(FeatureRanges.ANNOUNCED);
        assertThat(handshake.rejectionReason("host:1", response.build())).contains("host:1", "theirs",
                "ours");
        assertThat(others.of(1)).isEmpty();
        assertThat(handshake.rejectionReason("host:1", response.setClusterId("ours").build())).isNull();
        assertThat(others.of(1))
                .contains(new ControllerInfo(DIRECTORY_1, KnownFeatures.ANNOUNCED, Optional.empty()));
        for (int i = 2; i < 2 * KnownControllers.MAX_CONTROLLERS; i++)
            assertThat(handshake.rejectionReason("host:1", response.setNodeId(i).build())).isNull();
        assertThat(others.of(KnownControllers.MAX_CONTROLLERS)).isPresent();
        assertThat(others.of(KnownControllers.MAX_CONTROLLERS + 1)).isEmpty();
    }
}
