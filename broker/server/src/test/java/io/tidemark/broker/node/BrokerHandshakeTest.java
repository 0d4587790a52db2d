package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloResponse;
import org.junit.jupiter.api.Test;

class BrokerHandshakeTest {
    @Test
    void aBrokerNeverReturnsToAFormerQuorum() {
        BrokerHandshake handshake = new BrokerHandshake(1);
        handshake.clusterId("ours");
        HelloResponse.Builder hello = HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                .setClusterId("ours");
        assertThat(handshake.rejectionReason("peer", hello.build())).isNull();

        handshake.onRecovery(7);
        handshake.onRecovery(QuorumRecovery.NONE);

        assertThat(handshake.rejectionReason("peer", hello.build())).contains("former quorum");
        assertThat(handshake.rejectionReason("peer", hello.setRecoveryId(7).build())).isNull();
        assertThat(handshake.rejectionReason("peer", hello.setRecoveryId(8).build())).isNull();
    }
}
