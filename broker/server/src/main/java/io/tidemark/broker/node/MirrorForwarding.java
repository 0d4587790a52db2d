package io.tidemark.broker.node;

import static io.tidemark.controller.decision.mirror.ChangeMirror.refused;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ForwardRequest;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends changes of mirrors to the active controller, and reports success once this broker's metadata has them. Safe on
 * any thread.
 *
 * @param shard owns the client, and applies the metadata
 */
record MirrorForwarding(Shard shard, ForwardingToController.CallSender client, Supplier<ClusterImage> images)
        implements
            MirrorController {
    /** Below the frames that controllers accept. */
    static final int MAX_BYTES = 8 << 20;

    static final int TIMEOUT_MS = 20_000;
    private static final int POLL_MS = 20;

    /** With a client id, the controller's response briefly waits until all brokers have the change. */
    private static final String CLIENT_ID = "mirror";

    @Override
    public void submit(String mirror, MirrorChange change, Consumer<MirrorResponse> done) {
        submitFor(AuditActor.CLUSTER, mirror, change, done);
    }

    @Override
    public void submitFor(AuditActor actor, String mirror, MirrorChange change,
            Consumer<MirrorResponse> done) {
        MirrorRequest body = MirrorRequest.newBuilder().setName(mirror).setChange(change).build();
        if (body.getSerializedSize() > MAX_BYTES) {
            done.accept(refused(Errors.MESSAGE_TOO_LARGE, "One change of a mirror may have " + MAX_BYTES
                    + " bytes: divide the topics among several mirrors, or do not copy ACLs."));
            return;
        }
        ForwardRequest request = ForwardRequest.newBuilder().setApiKey(NodeStatusApi.KEY)
                .setClientId(CLIENT_ID).setPrincipal(actor.user()).setClientAddress(actor.address())
                .setBody(body.toByteString()).build();
        shard.dispatch(
                () -> client.forward(request, TIMEOUT_MS,
                        outcome -> await(response(outcome), TIMEOUT_MS, done)),
                () -> done.accept(refused(Errors.BROKER_NOT_AVAILABLE, "The node is stopping.")));
    }

    private static MirrorResponse response(Outcome<ByteString> outcome) {
        return switch (outcome) {
            case Outcome.Answered<ByteString>(ByteString body) -> parse(body);
            case Outcome.NotDone<ByteString>(Errors error, String why) ->
                refused(error, "The controllers have not made the change: " + why);
            case Outcome.Unknown<ByteString>(Errors error, String why) -> refused(error,
                    "It is unknown whether the change was made (" + why
                            + "): check 'tidemark mirror status'.");
        };
    }

    private static MirrorResponse parse(ByteString body) {
        try {
            return MirrorResponse.parseFrom(body);
        } catch (InvalidProtocolBufferException e) {
            return refused(Errors.UNKNOWN_SERVER_ERROR,
                    "Failed to parse the controller's response: " + e.getMessage());
        }
    }

    private void await(MirrorResponse response, int leftMs, Consumer<MirrorResponse> done) {
        if (response.getErrorCode() != Errors.NONE.code()
                || images.get().endOffset() >= response.getMetadataEndOffset())
            done.accept(response);
        else if (leftMs > 0)
            shard.schedule(POLL_MS, () -> await(response, leftMs - POLL_MS, done));
        else
            done.accept(refused(Errors.REQUEST_TIMED_OUT,
                    "The change was made, but has not reached this broker: check 'tidemark cluster status'."));
    }
}
