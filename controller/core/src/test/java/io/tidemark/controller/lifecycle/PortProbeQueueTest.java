package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.record.Listener;
import io.tidemark.sim.LevelCost;
import java.util.List;

class PortProbeQueueTest {
    @LevelCost.Check
    void theCostOfAWaitingProbeStaysLevel() {
        PortProbeQueue queue = new PortProbeQueue((_, _, _) -> {}, "INTERNAL");
        LevelCost.require(PortProbeQueue.MAX_WAITING,
                _ -> queue.probe(List.of(Listener.getDefaultInstance()), _ -> {}));
    }
}
