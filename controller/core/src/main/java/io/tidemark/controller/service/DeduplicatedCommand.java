package io.tidemark.controller.service;

import com.google.protobuf.ByteString;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.NoOp;
import io.tidemark.common.metadata.record.RequestReceipt;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.RepeatPolicy;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Optional;

/**
 * Decides a request at most once, however often a broker sends it. The first decision commits a receipt with its
 * records, and later attempts get the response from there. Confined to the controller's shard.
 */
record DeduplicatedCommand(ForwardRequest request, ControllerCommand<ForwardResponse> command,
        QuorumController controller) implements ControllerCommand<ForwardResponse> {
    /** A receipt omits a larger response. */
    static final int MAX_RESPONSE_BYTES = 1 << 20;

    private static final List<MetadataRecord> NO_CHANGE = List
            .of(MetadataRecord.newBuilder().setNoOp(NoOp.getDefaultInstance()).build());

    /** Returns the command itself if its request needs no receipt. */
    static ControllerCommand<ForwardResponse> of(ForwardRequest request,
            ControllerCommand<ForwardResponse> command, QuorumController controller) {
        return request.getAttemptsCount() > 0 && RepeatPolicy.of(request).usesReceipts()
                ? new DeduplicatedCommand(request, command, controller)
                : command;
    }

    @Override
    public ControllerResult<ForwardResponse> decide(ClusterImage image, DecisionContext context) {
        Optional<RequestReceipt> receipt = controller.receipt(requestId());
        Optional<ByteString> response = receipt.filter(RequestReceipt::hasResponse)
                .flatMap(found -> ResponseSecrets.restore(request, found.getResponse(), context.config()));
        if (response.isPresent())
            return ControllerResult.withoutRecords(ForwardService.answered(response.get()));
        boolean mayBeApplied = receipt.isPresent()
                || (isRepeat() && !controller.hasAllReceiptsFrom(request.getFirstAttemptOffset()));
        if (mayBeApplied && RepeatPolicy.of(request) == RepeatPolicy.BY_RECEIPT)
            return ControllerResult.withoutRecords(ForwardResponse.newBuilder().setStatus(CallStatus.REFUSED)
                    .setComplaint("An earlier attempt may have been applied.").build());
        return withReceipt(command.decide(image, context));
    }

    /**
     * A repeat gets a receipt even if it changes nothing: an earlier attempt may still be under way, and must not take
     * effect after the client has its response.
     */
    private ControllerResult<ForwardResponse> withReceipt(ControllerResult<ForwardResponse> result) {
        ForwardResponse response = result.response();
        if (response.getStatus() != CallStatus.ANSWERED || (result.records().isEmpty() && !isRepeat()))
            return result;
        RequestReceipt.Builder receipt = RequestReceipt.newBuilder().setRequestId(requestId());
        if (response.getBody().size() <= MAX_RESPONSE_BYTES)
            receipt.setResponse(ResponseSecrets.remove(request, response.getBody()));
        return new ControllerResult<>(result.records().isEmpty() ? NO_CHANGE : result.records(), response,
                receipt.build());
    }

    private long requestId() {
        return request.getAttempts(0);
    }

    private boolean isRepeat() {
        return request.getAttemptsCount() > 1;
    }

    @Override
    public int requestBytes() {
        return command.requestBytes();
    }

    @Override
    public int responseBytes(ForwardResponse response) {
        return command.responseBytes(response);
    }

    @Override
    public String toString() {
        return command.toString();
    }
}
