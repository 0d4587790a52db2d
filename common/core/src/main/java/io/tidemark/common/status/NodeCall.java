package io.tidemark.common.status;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.util.Optional;

/**
 * An operation that Kafka's protocol lacks, with the types of its arguments and its result. The caller and the broker
 * share this definition. NodeStatus carries both messages as bytes, so their fields are their own, and a node that does
 * not know the name carries out no part of the call. Immutable.
 *
 * @param name identifies the call on the wire, so it never changes
 */
public record NodeCall<Q extends Message, R extends Message>(String name, Parser<Q> arguments,
        Parser<R> result) {
    /** Closes the connections of some clients. */
    public static final NodeCall<DisconnectRequest, DisconnectResult> DISCONNECT = new NodeCall<>(
            "disconnect", DisconnectRequest.parser(), DisconnectResult.parser());

    /** Delivers records again to the one share group that has given them up. */
    public static final NodeCall<RedriveRequest, RedriveResult> REDRIVE = new NodeCall<>("redrive",
            RedriveRequest.parser(), RedriveResult.parser());

    /** Counts the topics that the client may not describe. */
    public static final NodeCall<HiddenTopicsRequest, HiddenTopicCounts> COUNT_HIDDEN_TOPICS = new NodeCall<>(
            "count-hidden-topics", HiddenTopicsRequest.parser(), HiddenTopicCounts.parser());

    /** Tells a client its own principal. */
    public static final NodeCall<CallerRequest, CallerResult> DESCRIBE_CALLER = new NodeCall<>(
            "describe-caller",
            CallerRequest.parser(), CallerResult.parser());

    /** Compares the keys of passwords with SCRAM credentials. */
    public static final NodeCall<CredentialCheckRequest, CredentialCheckResult> CHECK_CREDENTIALS = new NodeCall<>(
            "check-credentials", CredentialCheckRequest.parser(), CredentialCheckResult.parser());

    public NodeStatusRequest request(Q value) {
        return NodeStatusRequest.newBuilder()
                .setCall(CallRequest.newBuilder().setName(name).setArguments(value.toByteString())).build();
    }

    /** Returns the arguments in a request; empty if it does not ask for this call, or they are malformed. */
    public Optional<Q> argumentsIn(NodeStatusRequest request) {
        return request.getCall().getName().equals(name) ? parse(arguments, request.getCall().getArguments())
                : Optional.empty();
    }

    public static CallPart response(Message value) {
        return CallPart.newBuilder().setCallResult(value.toByteString()).build();
    }

    /** Returns the result in a response; empty if the node has not carried out the call. */
    public Optional<R> resultIn(CallPart response) {
        return response.hasCallResult() ? parse(result, response.getCallResult()) : Optional.empty();
    }

    private static <M> Optional<M> parse(Parser<M> parser, ByteString bytes) {
        try {
            return Optional.of(parser.parseFrom(bytes));
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }
}
