package io.tidemark.broker.group.state;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A member of a classic group as it is stored in the log.
 *
 * @param instanceId {@code group.instance.id} of a static member (KIP-345); null otherwise
 * @param subscription the metadata for the assignor; opaque to the broker
 * @param assignment opaque to the broker
 */
public record StoredMember(String memberId, @Nullable String instanceId, String clientId, String clientHost,
        int rebalanceTimeoutMs, int sessionTimeoutMs, ByteString subscription, ByteString assignment) {}
