package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.share.partition.DetachedLocks;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.UUID;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Extends ShareFetch for the HTTP gateway, whose clients have no connection that could own their records. Only a
 * delegated connection may use it.
 *
 * <p>A <em>take</em> never waits. Its records belong to a lock with a random id instead of the session, so only time or
 * {@link SettleOperation} ends their delivery. After a take that has found nothing, a <em>watch</em> waits until there may
 * be more, and acquires nothing. So a receiver can wait for several leaders, and still get the records of only one.
 *
 * <p>Both have an acquire mode that Kafka lacks.
 */
public final class DetachedFetch {
    private static final byte ACQUIRE_MODE = 100;
    private static final int LOCK_TAG = 10_220;

    private DetachedFetch() {}

    /**
     * Returns a take, to which the caller adds the session.
     *
     * @param watchMs the longest wait of a watch that follows it
     */
    public static ShareFetchRequestData take(long lockId, int maxRecords, int maxBytes, int watchMs) {
        ShareFetchRequestData request = watch().setMaxRecords(maxRecords).setBatchSize(maxRecords)
                .setMinBytes(1).setMaxBytes(maxBytes).setMaxWaitMs(watchMs);
        request.unknownTaggedFields()
                .add(new RawTaggedField(LOCK_TAG, ByteBuffer.allocate(Long.BYTES).putLong(lockId).array()));
        return request;
    }

    public static ShareFetchRequestData watch() {
        return new ShareFetchRequestData().setShareAcquireMode(ACQUIRE_MODE).setMaxBytes(0);
    }

    static boolean isRequested(ApiRequest<ShareFetchRequestData> request) {
        return request.body().shareAcquireMode() == ACQUIRE_MODE
                && request.connection().identity().isDelegated();
    }

    /** Returns the owner of the records that a take acquires; empty for a watch. */
    static OptionalLong ownerOf(ApiRequest<ShareFetchRequestData> request) {
        return request.body().unknownTaggedFields().stream()
                .filter(each -> each.tag() == LOCK_TAG && each.size() == Long.BYTES)
                .mapToLong(each -> owner(request.principal(), ByteBuffer.wrap(each.data()).getLong()))
                .findFirst();
    }

    /** Returns the owner that stands for a lock. It depends on the principal, so no other one can use a receipt. */
    static long owner(KafkaPrincipal principal, long lockId) {
        String name = principal.getPrincipalType() + ":" + principal.getName() + ":" + lockId;
        UUID digest = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        return DetachedLocks.owner(digest.getMostSignificantBits() ^ digest.getLeastSignificantBits());
    }
}
