package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.controller.ControllerState;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;

/**
 * A state of the cluster.
 *
 * @param nodes those of brokers 1, 2 and 3
 * @param writes how many records have been appended
 * @param faults how many disturbances have happened
 */
public record ModelState(ControllerState controller, List<ModelNode> nodes, List<LateRequest> late,
        ClientPromises promises, int writes, int faults) {
    ModelNode node(int id) {
        return nodes.get(id - 1);
    }

    BrokerView view(int id) {
        return node(id).view();
    }

    MetadataSnapshot metadata() {
        return controller.metadata();
    }
}
