package io.tidemark.broker.group.classic;

import java.util.function.Consumer;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The callback for the response to a JoinGroup.
 *
 * @param version of the request
 */
public record JoinReply(short version, Consumer<JoinGroupResponseData> to) {
    private static final short NULLABLE_PROTOCOL_NAME = 7;
    private static final short SKIPPED_ASSIGNMENT = 9;

    public void accept(JoinGroupResponseData response) {
        to.accept(response);
    }

    public void refuse(Errors error, String memberId) {
        to.accept(new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(memberId)
                .setProtocolName(version >= NULLABLE_PROTOCOL_NAME ? null : ""));
    }

    /** Whether the response can tell a leader not to compute assignments (KIP-814). */
    boolean maySkipAssignment() {
        return version >= SKIPPED_ASSIGNMENT;
    }
}
