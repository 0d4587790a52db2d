package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;

/** Passes requests for votes to a {@link VoteGuard} before JRaft's node handles them. */
final class GuardedVoteProcessor extends RequestVoteRequestProcessor {
    /** Lower than any term: JRaft rejects such a request, responds with its current term, and stays in it. */
    private static final int NO_TERM = 0;

    private static final RequestVoteResponse REFUSAL = RequestVoteResponse.newBuilder().setTerm(NO_TERM)
            .setGranted(false).build();

    private volatile VoteGuard guard = VoteGuard.NONE;

    GuardedVoteProcessor(Executor workers) {
        super(workers);
    }

    void setGuard(VoteGuard newGuard) {
        guard = newGuard;
    }

    @Override
    public Message processRequest0(RaftServerService node, RequestVoteRequest request,
            RpcRequestClosure done) {
        // JRaft holds its lock while it writes a vote, so asking it would block this worker.
        if (request.getPreVote() && guard.isVoting())
            return REFUSAL;
        if (guard.refuses(request))
            return super.processRequest0(node, request.toBuilder().setTerm(NO_TERM).build(), done);
        return request.getPreVote() ? preVote(node, request, done) : vote(node, request, done);
    }

    /** Asks the guard again afterwards, because JRaft waits for the pending writes of the log. */
    private Message preVote(RaftServerService node, RequestVoteRequest request, RpcRequestClosure done) {
        Message response = super.processRequest0(node, request, done);
        if (!isGranted(response))
            return response;
        if (guard.isVoting() || guard.refuses(request))
            return REFUSAL;
        guard.onPreVoteGranted();
        return response;
    }

    private Message vote(RaftServerService node, RequestVoteRequest request, RpcRequestClosure done) {
        Runnable onHandled = guard.onVoteRequest(request);
        try {
            Message response = super.processRequest0(node, request, done);
            if (isGranted(response))
                guard.onVoted();
            return response;
        } finally {
            onHandled.run();
        }
    }

    private static boolean isGranted(Message response) {
        return response instanceof RequestVoteResponse vote && vote.getGranted();
    }
}
