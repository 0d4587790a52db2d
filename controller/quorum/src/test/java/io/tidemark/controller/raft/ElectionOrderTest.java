package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import org.junit.jupiter.api.Test;

/** Tests which node a leader considers its predecessor. */
class ElectionOrderTest {
    private final ElectionOrder order = new ElectionOrder(1);

    private static PeerId peer(int node) {
        return new PeerId("127.0.0.1", 9093, node);
    }

    @Test
    void theFormerLeaderIsTheOneThatWasFollowedLast() {
        order.onFollowing(peer(2), 1);
        order.onNoLeader();
        order.onFollowing(peer(3), 2);
        order.onNoLeader();
        assertThat(order.isFormerLeader(3)).as("it does not lead yet").isFalse();
        order.onLeading();
        assertThat(order.isFormerLeader(3)).isTrue();
        assertThat(order.isFormerLeader(2)).isFalse();
    }

    @Test
    void aLeaderThatFollowedNobodyInBetweenHasNoFormerLeader() {
        order.onFollowing(peer(2), 1);
        order.onNoLeader();
        order.onLeading();
        order.onLeading();
        assertThat(order.isFormerLeader(2)).isFalse();
    }
}
