package io.tidemark.controller.rpc;

import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/** Measures a node's raft requests and sets their timeouts. Called on any thread; must not block. */
public interface RaftCallMonitor {
    /** Keeps JRaft's timeouts. */
    RaftCallMonitor NONE = (_, jraftTimeoutMs) -> new MonitoredCall(jraftTimeoutMs, response -> response);

    /** Handles the end of a call. */
    interface ResponseFilter {
        /**
         * Returns the response that JRaft gets.
         *
         * @param response null if the call has failed
         */
        @Nullable
        Object apply(@Nullable Object response);
    }

    /** How long a call may take, in milliseconds, and what is called once when it ends. */
    record MonitoredCall(long timeoutMs, ResponseFilter onEnd) {}

    /** Called before a request is sent. */
    MonitoredCall onSend(Message request, long jraftTimeoutMs);
}
