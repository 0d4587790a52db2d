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
        if (guard.refuses(request))
            return super.processRequest0(node, request.toBuilder().setTerm(NO_TERM).build(), done);
        Message response = super.processRequest0(node, request, done);
        if (response instanceof RequestVoteResponse vote && vote.getGranted()) {
            if (request.getPreVote())
                guard.onPreVoteGranted();
            else
                guard.onVoted();
        }
        return response;
    }
}
