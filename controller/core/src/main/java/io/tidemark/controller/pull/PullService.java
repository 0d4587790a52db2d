package io.tidemark.controller.pull;

import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.call.PullResponse;
import java.util.function.Consumer;

/** Serves committed metadata. Called on the controller's shard. */
public interface PullService {
    /**
     * Handles a pull.
     *
     * @param reply called on the shard, once: before this method returns, or when there are new entries
     */
    void onPull(CallerConnection connection, PullRequest request, Consumer<PullResponse> reply);

    /** Called when a connection has closed: its held pull gets no response. */
    void onClosed(CallerConnection connection);
}
