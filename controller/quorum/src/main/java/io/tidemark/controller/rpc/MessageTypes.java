package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.google.protobuf.Message;
import io.tidemark.controller.call.SignOfLife;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The message types that may be in a frame, each with its permanent type code. A message of any other type is never
 * parsed. Immutable.
 */
public final class MessageTypes {
    /** The first type code that is not reserved for raft. */
    public static final int FIRST_FREE_CODE = 64;

    /**
     * Raft's messages. They do not include JRaft's requests to change the quorum, which are sent as calls to the
     * controller instead.
     */
    public static final MessageTypes RAFT = new MessageTypes(Map.of(), Map.of(), Map.of())
            .with(1, RpcRequests.PingRequest.getDefaultInstance(), 2,
                    RpcRequests.ErrorResponse.getDefaultInstance())
            .with(3, RpcRequests.InstallSnapshotRequest.getDefaultInstance(), 4,
                    RpcRequests.InstallSnapshotResponse.getDefaultInstance())
            .with(5, RpcRequests.TimeoutNowRequest.getDefaultInstance(), 6,
                    RpcRequests.TimeoutNowResponse.getDefaultInstance())
            .with(7, RpcRequests.RequestVoteRequest.getDefaultInstance(), 8,
                    RpcRequests.RequestVoteResponse.getDefaultInstance())
            .with(9, RpcRequests.AppendEntriesRequest.getDefaultInstance(), 10,
                    RpcRequests.AppendEntriesResponse.getDefaultInstance())
            .with(11, RpcRequests.GetFileRequest.getDefaultInstance(), 12,
                    RpcRequests.GetFileResponse.getDefaultInstance())
            .with(13, RpcRequests.ReadIndexRequest.getDefaultInstance(), 14,
                    RpcRequests.ReadIndexResponse.getDefaultInstance())
            .with(15, SignOfLife.getDefaultInstance());

    private final Map<Integer, Message> prototypes;
    private final Map<Class<?>, Integer> codes;
    private final Map<Class<?>, Class<?>> responses;

    private MessageTypes(Map<Integer, Message> prototypes, Map<Class<?>, Integer> codes,
            Map<Class<?>, Class<?>> responses) {
        this.prototypes = Map.copyOf(prototypes);
        this.codes = Map.copyOf(codes);
        this.responses = Map.copyOf(responses);
    }

    /**
     * Returns these types and those of one more call. Codes are from 1 to 32767; those below {@link #FIRST_FREE_CODE}
     * are reserved for raft.
     *
     * @throws IllegalArgumentException when a code or a message type is already registered
     */
    public MessageTypes with(int requestCode, Message request, int responseCode, Message response) {
        Map<Integer, Message> morePrototypes = new HashMap<>(prototypes);
        Map<Class<?>, Integer> moreCodes = new HashMap<>(codes);
        Map<Class<?>, Class<?>> moreResponses = new HashMap<>(responses);
        put(morePrototypes, moreCodes, requestCode, request);
        put(morePrototypes, moreCodes, responseCode, response);
        moreResponses.put(request.getClass(), response.getClass());
        return new MessageTypes(morePrototypes, moreCodes, moreResponses);
    }

    /** Returns these types and a one-way message. */
    private MessageTypes with(int code, Message message) {
        Map<Integer, Message> morePrototypes = new HashMap<>(prototypes);
        Map<Class<?>, Integer> moreCodes = new HashMap<>(codes);
        put(morePrototypes, moreCodes, code, message);
        return new MessageTypes(morePrototypes, moreCodes, responses);
    }

    private static void put(Map<Integer, Message> prototypes, Map<Class<?>, Integer> codes, int code,
            Message message) {
        if (code < 1 || code > Short.MAX_VALUE || prototypes.putIfAbsent(code, message) != null)
            throw new IllegalArgumentException("the code " + code + " cannot be " + message.getClass());
        if (codes.putIfAbsent(message.getClass(), code) != null)
            throw new IllegalArgumentException("a second code for " + message.getClass());
    }

    /** Returns an empty message of the type with this code, or null when the code is not registered. */
    @Nullable
    Message prototype(int code) {
        return prototypes.get(code);
    }

    /** @throws IllegalArgumentException when the message has none */
    int code(Message message) {
        Integer code = codes.get(message.getClass());
        if (code == null)
            throw new IllegalArgumentException("no code for " + message.getClass());
        return code;
    }

    /** Whether a message is a valid response to a request; raft's ErrorResponse is valid for any request. */
    boolean isResponse(Message request, Message response) {
        return response.getClass() == responses.get(request.getClass())
                || response instanceof RpcRequests.ErrorResponse;
    }
}
