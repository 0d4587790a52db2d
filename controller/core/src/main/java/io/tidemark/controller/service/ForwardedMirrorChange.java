package io.tidemark.controller.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.mirror.ChangeMirror;
import org.apache.kafka.common.protocol.Errors;

/**
 * A change of a mirror as a command, parsed when it is decided.
 *
 * @param body a {@link MirrorRequest}
 */
record ForwardedMirrorChange(ByteString body) implements ControllerCommand<ForwardResponse> {
    @Override
    public ControllerResult<ForwardResponse> decide(ClusterImage image, DecisionContext context) {
        ControllerResult<MirrorResponse> result = change(image, context);
        return new ControllerResult<>(result.records(),
                ForwardService.answered(result.response().toByteString()));
    }

    private ControllerResult<MirrorResponse> change(ClusterImage image, DecisionContext context) {
        try {
            MirrorRequest request = MirrorRequest.parseFrom(body);
            return ChangeMirror.decide(image, request.getName(), request.getChange(), context);
        } catch (InvalidProtocolBufferException e) {
            return ControllerResult.withoutRecords(
                    ChangeMirror.refused(Errors.INVALID_REQUEST,
                            "Failed to parse " + this + ": " + e.getMessage()));
        }
    }

    @Override
    public int requestBytes() {
        return body.size();
    }

    @Override
    public int responseBytes(ForwardResponse response) {
        return response.getSerializedSize();
    }

    /** Omits the body, which may contain secrets. */
    @Override
    public String toString() {
        return "a change of a mirror of " + body.size() + " bytes";
    }
}
