package io.tidemark.broker.api;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.AuditReport;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Forwards requests to the active controller. Safe on any thread. */
public interface Forwarding {
    /**
     * Forwards a request.
     *
     * @param version of the body, and of the response
     * @param principal that the request is made for
     * @param timeoutMs how long the client waits
     * @param done is called once with the outcome, on any thread
     */
    void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done);

    /**
     * Forwards a request that counts towards the quotas of a client.
     *
     * @param client the request of the client, for its principal and client id
     */
    default void forwardFor(ApiRequest<?> client, ApiKeys key, short version, ApiMessage body, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        forward(key, version, body, AccessSettings.plain(client.principal()).toString(), timeoutMs, done);
    }

    /** Sends a report about the audit trail once; {@code done} runs on any thread, also after a failure. */
    default void reportAudit(AuditReport report, Runnable done) {
        done.run();
    }

    /** Forwards a change of a deleted topic; {@code done} is called once, on any thread. */
    default void changeDeletedTopic(DeletedTopicsRequest request, AuditActor actor,
            Consumer<DeletedTopicsResponse> done) {
        done.accept(DeletedTopicsResponse.newBuilder().setError("Only Kafka's requests are forwarded here.")
                .build());
    }
}
