package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.AuditReport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Logs the topics that a broker creates without a client's CreateTopics: for a client that uses a missing topic, for a
 * Kafka Streams application, or for itself. Clients repeat such requests, so only those are logged that create a topic,
 * or may have. Safe on any thread.
 */
record AuditedForwarding(Forwarding controllers, AuditLog audit) implements Forwarding {
    @Override
    public void forward(ApiKeys key, short version, ApiMessage body, String principal, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        controllers.forward(key, version, body, principal, timeoutMs,
                logging(AuditActor.CLUSTER, body, done));
    }

    @Override
    public void changeDeletedTopic(DeletedTopicsRequest request, AuditActor actor,
            Consumer<DeletedTopicsResponse> done) {
        controllers.changeDeletedTopic(request, actor, done);
    }

    @Override
    public void reportAudit(AuditReport report, Runnable done) {
        controllers.reportAudit(report, done);
    }

    @Override
    public void forwardFor(ApiRequest<?> client, ApiKeys key, short version, ApiMessage body, long timeoutMs,
            Consumer<Outcome<ApiMessage>> done) {
        AuditActor actor = AuditActor.of(client.principal(), client.connection().remoteAddress());
        controllers.forwardFor(client, key, version, body, timeoutMs, logging(actor, body, done));
    }

    private Consumer<Outcome<ApiMessage>> logging(AuditActor actor, ApiMessage body,
            Consumer<Outcome<ApiMessage>> done) {
        if (!(body instanceof CreateTopicsRequestData request))
            return done;
        return outcome -> {
            created(request, outcome).forEach(each -> audit.record(actor, ApiKeys.CREATE_TOPICS.name, each));
            done.accept(outcome);
        };
    }

    private static AuditDraft created(String topic) {
        return AuditDraft.change(AuditResource.topic(topic), topic + " (automatically)").inMetadata();
    }

    private static Stream<AuditDraft> created(CreateTopicsRequestData request, Outcome<ApiMessage> outcome) {
        return switch (outcome) {
            case Outcome.Answered<ApiMessage>(ApiMessage response) ->
                ((CreateTopicsResponseData) response).topics().stream()
                        .filter(each -> each.errorCode() == Errors.NONE.code())
                        .map(each -> created(each.name()));
            case Outcome.Unknown<ApiMessage> unknown -> request.topics().stream()
                    .map(each -> created(each.name()).withOutcome(Result.UNKNOWN, unknown.reason()));
            case Outcome.NotDone<ApiMessage> _ -> Stream.empty();
        };
    }
}
