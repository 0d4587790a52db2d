package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class ResignationTest {
    /** An exception in the pool that ends terms would halt the process. */
    @Test
    void aNodeThatClosesItsLogHasNoTermToEnd() {
        Node stopping = nodeWithClosedLog(State.STATE_SHUTTING);
        Resignation.endTerm(stopping, 3);
        assertThat(Resignation.currentTerm(stopping)).isZero();
    }

    @Test
    void aClosedLogOfARunningNodeIsAFault() {
        Node running = nodeWithClosedLog(State.STATE_LEADER);
        assertThatThrownBy(() -> Resignation.endTerm(running, 3)).hasMessage("Node is shutting down");
    }

    /** Fails every request for a vote, as JRaft does once its log manager has stopped. */
    private static Node nodeWithClosedLog(State state) {
        PeerId self = new PeerId("127.0.0.1", 1);
        return (Node) Proxy.newProxyInstance(Node.class.getClassLoader(),
                new Class<?>[] {Node.class, RaftServerService.class},
                (_, method, _) -> switch (method.getName()) {
                    case "getNodeId" -> new NodeId("group", self);
                    case "getGroupId" -> "group";
                    case "getNodeState" -> state;
                    default -> throw new IllegalStateException("Node is shutting down");
                });
    }
}
