package io.tidemark.controller.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.call.DirectoryIds;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.sim.LevelCost;
import org.apache.kafka.common.Uuid;

class KnownControllersTest {
    @LevelCost.Check
    void theCostOfAHelloStaysLevel() {
        KnownControllers known = new KnownControllers();
        LevelCost.require(KnownControllers.MAX_CONTROLLERS,
                i -> known.update(HelloResponse.newBuilder().setNodeId(i)
                        .setDirectoryId(DirectoryIds.of(new Uuid(1, i))).build()));
        assertThat(known.of(KnownControllers.MAX_CONTROLLERS - 1)).isPresent();
        assertThat(known.of(KnownControllers.MAX_CONTROLLERS)).isEmpty();
    }
}
