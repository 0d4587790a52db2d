package io.tidemark.broker.http;

import java.util.concurrent.CompletableFuture;

/**
 * A complete request of an authenticated client for a {@link RecordApplication}.
 *
 * @param body as it was sent
 * @param interrupted completes once the call should wait no longer: its client has gone, or the node is stopping
 */
@SuppressWarnings("ArrayRecordComponent") // Calls are never compared, and a copy of the body would be costly.
public record RecordCall(HttpCaller caller, RequestHead head, byte[] body,
        CompletableFuture<Void> interrupted) {}
