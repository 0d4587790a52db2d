package io.tidemark.controller.membership;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UnregisterControllerResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Confirms that a controller is not registered. Its only registration is its record as a voter, which RemoveRaftVoter
 * deletes. Kafka's {@code remove-controller --unregister} sends this request after that one, so an unknown id is no error.
 */
public final class UnregisterController
        implements
            Decision<UnregisterControllerRequestData, UnregisterControllerResponseData> {
    @Override
    public ControllerResult<UnregisterControllerResponseData> decide(ClusterImage image,
            UnregisterControllerRequestData request, DecisionContext context) {
        int id = request.controllerId();
        UnregisterControllerResponseData response = new UnregisterControllerResponseData();
        if (image.quorum().voter(id) != null || image.quorum().controllerId() == id)
            response.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage("Controller " + id
                    + " is a voter: 'kafka-metadata-quorum.sh remove-controller' removes and unregisters it.");
        return ControllerResult.withoutRecords(response);
    }
}
