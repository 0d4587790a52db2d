package io.tidemark.controller.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TextFormat;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.topic.ChangeDeletedTopic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A change of a deleted topic as a command, parsed when it is decided.
 *
 * @param body a {@link DeletedTopicsRequest}
 */
record ForwardedDeletedTopicChange(ByteString body) implements ControllerCommand<ForwardResponse> {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedDeletedTopicChange.class);
    private static final TextFormat.Printer TEXT = TextFormat.printer().emittingSingleLine(true);

    @Override
    public ControllerResult<ForwardResponse> decide(ClusterImage image, DecisionContext context) {
        try {
            DeletedTopicsRequest request = DeletedTopicsRequest.parseFrom(body);
            var result = ChangeDeletedTopic.decide(image, request, context);
            if (LOG.isDebugEnabled())
                LOG.debug("Decided on a deleted topic with {} records: request [{}], response [{}]",
                        result.records().size(), TEXT.printToString(request),
                        TEXT.printToString(result.response()));
            return new ControllerResult<>(result.records(),
                    ForwardService.answered(result.response().toByteString()));
        } catch (InvalidProtocolBufferException e) {
            return ControllerResult
                    .withoutRecords(refused("Failed to parse " + this + ": " + e.getMessage()));
        }
    }

    static ForwardResponse refused(String why) {
        return ForwardService.answered(ChangeDeletedTopic.refused(why).response().toByteString());
    }

    @Override
    public int requestBytes() {
        return body.size();
    }

    @Override
    public String toString() {
        return "a change of a deleted topic";
    }
}
