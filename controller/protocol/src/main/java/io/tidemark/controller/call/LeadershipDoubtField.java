package io.tidemark.controller.call;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged field of a BrokerHeartbeat response that says for how many milliseconds another controller may have been
 * active, as an int32. A controller that is cut off from the quorum responds until it steps down. An older broker ignores the
 * field, and an older controller does not send it. Stateless.
 */
public final class LeadershipDoubtField {
    /** Follows the tag of {@link StallFields}, which must be added first. */
    private static final int TAG = 10_003;

    private LeadershipDoubtField() {}

    /** Adds the field to a response, unless there is no doubt. */
    public static void add(BrokerHeartbeatResponseData response, int doubtMs) {
        if (doubtMs > 0)
            response.unknownTaggedFields()
                    .add(new RawTaggedField(TAG, ByteBuffer.allocate(Integer.BYTES).putInt(doubtMs).array()));
    }

    /** Returns the time in a response; 0 if it has none, or one that is malformed. */
    public static int read(BrokerHeartbeatResponseData response) {
        return response.unknownTaggedFields().stream()
                .filter(each -> each.tag() == TAG && each.size() >= Integer.BYTES)
                .mapToInt(each -> Math.max(0, ByteBuffer.wrap(each.data()).getInt()))
                .findFirst().orElse(0);
    }
}
