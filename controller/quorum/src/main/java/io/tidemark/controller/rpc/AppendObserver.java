package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.util.function.Consumer;

/** Observes the AppendEntries requests that a leader sends to its followers. Called on any thread; must not block. */
public interface AppendObserver {
    /** Observes nothing. */
    AppendObserver NONE = _ -> _ -> {};

    /**
     * Called before entries or a heartbeat are sent.
     *
     * @return a callback that receives the follower's response, if one arrives
     */
    Consumer<AppendEntriesResponse> onSend(AppendEntriesRequest request);
}
