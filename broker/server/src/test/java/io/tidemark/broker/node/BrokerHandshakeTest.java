package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.FeatureRanges;
import io.tidemark.controller.call.HelloResponse;
import org.junit.jupiter.api.Test;

class BrokerHandshakeTest {
    @Test
    void aControllerBeforeThePreviousReleaseIsRefused() {
        HelloResponse.Builder hello = HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).setNodeId(3);
        hello.addFeaturesBuilder().setName("mirror.revision").setMinLevel(1).setMaxLevel(1);
        assertThat(new BrokerHandshake(1).rejectionReason("peer", hello.build())).contains("Node 3",
                "to 1.2.0 first", "stop all nodes");

        hello.addFeaturesBuilder().setName("write.settings").setMinLevel(1).setMaxLevel(1);
        assertThat(new BrokerHandshake(1).rejectionReason("peer", hello.build())).isNull();
    }

    @Test
    void aBrokerNeverReturnsToAFormerQuorum() {
        BrokerHandshake handshake = new BrokerHandshake(1);
        handshake.clusterId("ours");
        HelloResponse.Builder hello = HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                .setClusterId("ours").addAllFeatures(FeatureRanges.ANNOUNCED);
        assertThat(handshake.rejectionReason("peer", hello.build())).isNull();

        handshake.onRecovery(7);
        handshake.onRecovery(QuorumRecovery.NONE);

        assertThat(handshake.rejectionReason("peer", hello.build())).contains("former quorum");
        assertThat(handshake.rejectionReason("peer", hello.setRecoveryId(7).build())).isNull();
        assertThat(handshake.rejectionReason("peer", hello.setRecoveryId(8).build())).isNull();
    }
}
