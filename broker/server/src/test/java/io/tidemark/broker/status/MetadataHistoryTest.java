package io.tidemark.broker.status;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import org.apache.kafka.common.Uuid;

class MetadataHistoryTest {
    @LevelCost.Check
    void theCostOfAnEventStaysLevel() {
        MetadataHistory history = new MetadataHistory(1, new SimulatedClock());
        history.onRegistered(0);
        ClusterDelta ofBothLists = ClusterImage.EMPTY.replay(Events.registered(1, 0))
                .replay(Events.unfenced(1, 0))
                .replay(List.of(Events.fenced(1, 0), Events.topic(new Uuid(1, 1), "orders")), 10);
        LevelCost.require(MetadataHistory.MAX_EVENTS, _ -> history.onDelta(ofBothLists));
    }
}
