package io.tidemark.broker.api;

import io.tidemark.common.metadata.image.ClusterImage;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Describes for the audit log what a permitted request changes in the cluster: one draft for each change, without
 * secrets. The audit log finds the outcome of each in the response.
 *
 * @param <Q> the request
 */
@FunctionalInterface
public interface AuditRule<Q extends ApiMessage> {
    /** Returns the changes that a request names; none if it only validates them. */
    Stream<AuditDraft> requested(Q request);

    /**
     * Returns the changes, with their outcomes, that only the response names.
     *
     * @param before the metadata when the request arrived
     */
    default Stream<AuditDraft> completed(Q request, ApiMessage response, ClusterImage before) {
        return Stream.empty();
    }

    /** Returns whether the request is part of a broker's routine work, which is not logged. */
    default boolean isRoutine(ApiRequest<Q> request, ClientAccess access) {
        return false;
    }

    /** Describes the parts of one change. */
    static <T> List<String> list(Collection<T> parts, Function<T, String> describe) {
        return parts.stream().map(describe).toList();
    }
}
