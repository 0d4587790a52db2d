package io.tidemark.broker.http;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Cuts the body of one request into parts, which are served in turn while the rest arrives. Owned by the event loop. */
public interface BodyParts {
    /**
     * What the client gets for a part.
     *
     * @param isFatal whether no further part can be served
     */
    record PartAnswer(ByteBuffer bytes, boolean isFatal) {}

    /**
     * Returns the length of the next part, or 0 if none is complete. It does not change the input.
     *
     * @param input what has arrived, without the parts that have been answered
     * @param isLast whether the body ends with it
     */
    int next(ByteBuffer input, boolean isLast);

    /** Returns the answer to the latest part, or nothing if it has had no effect and must be cut again. */
    Optional<PartAnswer> answer(HttpReply reply);
}
