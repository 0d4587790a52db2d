package io.tidemark.controller.service;

import com.google.protobuf.ByteString;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.task.Outcome.NotDone;
import io.tidemark.common.task.Outcome.Unknown;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.controller.active.ControllerCommand;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.audit.ChangeOrigin;
import io.tidemark.controller.call.AuditReport;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.call.RepeatPolicy;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.mirror.ChangeMirror;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes forwarded requests to the active controller's queue or to their endpoints, and returns the outcome. Confined
 * to the controller's shard.
 */
public final class ForwardService {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardService.class);

    private final QuorumController controller;
    private final CommandRegistry commandRegistry;
    private final MutationQuotas quotas = new MutationQuotas();
    private final @Nullable PolicyPlugins policies;

    public ForwardService(QuorumController controller, CommandRegistry commandRegistry,
            @Nullable PolicyPlugins policies) {
        this.policies = policies;
        this.controller = controller;
        this.commandRegistry = commandRegistry;
    }

    /**
     * Handles a forwarded request.
     *
     * @param reply called on the shard, once, now or later
     */
    public void onForward(CallerConnection connection, ForwardRequest received,
            Consumer<ForwardResponse> reply) {
        ForwardRequest request = RepeatPolicy.decode(received);
        if (request.getApiKey() == NodeStatusApi.KEY) {
            if (request.hasAuditReport())
                onAuditReport(request.getAuditReport(), reply);
            else if (request.getOfDeletedTopics())
                changeDeletedTopic(request, reply);
            else
                changeMirror(request, reply);
            return;
        }
        if (!ForwardedRequest.isKnown(request)) {
            reply.accept(unreadable("Unsupported version " + request.getApiVersion() + " of API key "
                    + request.getApiKey() + "."));
            return;
        }
        ForwardedRequest forwarded = ForwardedRequest.of(request);
        CommandRegistry.Handler handler = commandRegistry.handler(forwarded.key());
        if (handler == null) {
            reply.accept(unreadable("A controller does not support " + forwarded.key().name + "."));
            return;
        }
        switch (handler) {
            case CommandRegistry.Handler.Queued(var decision) ->
                submit(request, decision,
                        outcome -> reply.accept(decided(forwarded, outcome)));
            case CommandRegistry.Handler.Immediate(var endpoint) ->
                serve(connection, request, endpoint, reply);
        }
    }

    private void submit(ForwardRequest request, Decision<ApiMessage, ApiMessage> decision,
            Consumer<Outcome<ForwardResponse>> done) {
        ForwardedRequest forwarded = ForwardedRequest.of(request);
        Function<ForwardedRequest, ControllerCommand<ForwardResponse>> commands = each -> DeduplicatedCommand
                .of(request, new Forwarded(each, decision, quotas), controller);
        ControllerCommand<ForwardResponse> command = commands.apply(forwarded);
        ChangeOrigin origin = RequestOrigins.of(request, forwarded.key());
        if (policies != null && policies.appliesTo(forwarded.key()))
            new PolicyCheckedCommand<>(command, commands.apply(forwarded.withoutQuota()))
                    .submit(controller, policies, origin, done);
        else
            controller.submit(command, origin, done);
    }

    /**
     * A forwarded request as a command. Its body is parsed when the command is decided, and its response is serialized
     * before the records are proposed, so that a response that cannot be serialized is detected in time.
     */
    private record Forwarded(ForwardedRequest request,
            Decision<ApiMessage, ApiMessage> decision,
            MutationQuotas quotas) implements ControllerCommand<ForwardResponse> {
        @Override
        public ControllerResult<ForwardResponse> decide(ClusterImage image, DecisionContext around) {
            ApiMessage body;
            try {
                body = request.read();
            } catch (MalformedFrame e) {
                return ControllerResult.withoutRecords(unreadable(complaint(request, e)));
            }
            ControllerResult<ApiMessage> controllerResult = quotas.decide(request, body, decision, image,
                    around.forPrincipal(request.principal()).withAttempts(request.attempts()));
            return new ControllerResult<>(controllerResult.records(),
                    answered(request, controllerResult.response()));
        }

        @Override
        public int requestBytes() {
            return request.body().size();
        }

        @Override
        public int responseBytes(ForwardResponse response) {
            return response.getSerializedSize();
        }

        @Override
        public String toString() {
            return request.toString();
        }
    }

    private void changeMirror(ForwardRequest request, Consumer<ForwardResponse> reply) {
        ControllerCommand<ForwardResponse> command = DeduplicatedCommand.of(request,
                new ForwardedMirrorChange(request.getBody()), controller);
        Consumer<Outcome<ForwardResponse>> done = outcome -> reply.accept(withEndOffset(completed(outcome,
                (error, why) -> answered(ChangeMirror.refused(error, why).toByteString()))));
        submitWithPolicies(command, RequestOrigins.of(request, "ChangeMirror"), done);
    }

    private void changeDeletedTopic(ForwardRequest request, Consumer<ForwardResponse> reply) {
        submitWithPolicies(
                DeduplicatedCommand.of(request, new ForwardedDeletedTopicChange(request.getBody()),
                        controller),
                RequestOrigins.of(request, "ChangeDeletedTopic"),
                outcome -> reply
                        .accept(completed(outcome, (_, why) -> ForwardedDeletedTopicChange.refused(why))));
    }

    private void onAuditReport(AuditReport report, Consumer<ForwardResponse> reply) {
        controller.<ForwardResponse>submit(
                (image, _) -> new ControllerResult<>(controller.audit().onReport(image, report),
                        answered(ByteString.EMPTY)),
                outcome -> reply.accept(completed(outcome, (_, why) -> unreadable(why))));
    }

    private void submitWithPolicies(ControllerCommand<ForwardResponse> command, ChangeOrigin origin,
            Consumer<Outcome<ForwardResponse>> done) {
        if (policies != null && policies.hasAny())
            new PolicyCheckedCommand<>(command, command).submit(controller, policies, origin, done);
        else
            controller.submit(command, origin, done);
    }

    /** Adds the committed offset to a {@link MirrorResponse}; Protobuf merges concatenated messages. */
    private ForwardResponse withEndOffset(ForwardResponse response) {
        if (response.getStatus() != CallStatus.ANSWERED)
            return response;
        MirrorResponse offset = MirrorResponse.newBuilder()
                .setMetadataEndOffset(controller.committed().endOffset()).build();
        return response.toBuilder().setBody(response.getBody().concat(offset.toByteString())).build();
    }

    private void serve(CallerConnection connection, ForwardRequest request,
            VersionedEndpoint<ApiMessage, ApiMessage> endpoint, Consumer<ForwardResponse> reply) {
        ForwardedRequest forwarded = ForwardedRequest.of(request);
        ApiMessage body;
        try {
            body = forwarded.read();
        } catch (MalformedFrame e) {
            reply.accept(unreadable(complaint(forwarded, e)));
            return;
        }
        Consumer<Outcome<ApiMessage>> done = outcome -> reply.accept(served(forwarded, outcome));
        Runnable change = () -> endpoint.onRequest(connection, forwarded.version(), body, done);
        ChangeOrigin origin = RequestOrigins.of(request, forwarded.key());
        RequestOrigins.changedNode(body)
                .filter(_ -> origin.isClient() && controller.audit().appliesTo(controller.newest()))
                .ifPresentOrElse(node -> announce(node, origin, change, done), change);
    }

    /** No one batch has the change of a node, so it begins only when an event about its request is committed. */
    private void announce(AuditResource node, ChangeOrigin origin, Runnable change,
            Consumer<Outcome<ApiMessage>> failed) {
        controller.<Boolean>submit(
                (image, _) -> new ControllerResult<>(
                        controller.audit().announce(image, node, origin).records(),
                        true),
                outcome -> {
                    if (outcome instanceof Answered)
                        change.run();
                    else
                        failed.accept(outcome instanceof NotDone<Boolean>(Errors error, String why)
                                ? new NotDone<>(error, why) : QuorumController.notActive());
                });
    }

    private static String complaint(ForwardedRequest request, MalformedFrame e) {
        return "Failed to parse " + request + ": " + e.getMessage();
    }

    private ForwardResponse served(ForwardedRequest request, Outcome<ApiMessage> outcome) {
        return decided(request, outcome.map(response -> {
            try {
                return answered(request, response);
            } catch (RuntimeException e) {
                // The request was executed already; a response that its version cannot represent is no reason to halt.
                LOG.error("Failed to encode the response to {}", request, e);
                return refused(request, Errors.UNKNOWN_SERVER_ERROR, "" + e);
            }
        }));
    }

    private ForwardResponse decided(ForwardedRequest request, Outcome<ForwardResponse> outcome) {
        return completed(outcome, (error, why) -> refused(request, error, why));
    }

    private ForwardResponse completed(Outcome<ForwardResponse> outcome,
            BiFunction<Errors, String, ForwardResponse> refusal) {
        return withLeader(switch (outcome) {
            case Answered<ForwardResponse>(ForwardResponse response) -> response;
            case NotDone<ForwardResponse>(Errors error, String why) when error == Errors.NOT_CONTROLLER ->
                response(CallStatus.NOT_ACTIVE, why);
            case NotDone<ForwardResponse> later when later.isRetriable() ->
                response(CallStatus.OVERLOADED, later.reason());
            case NotDone<ForwardResponse>(Errors error, String why) -> refusal.apply(error, why);
            case Unknown<ForwardResponse> unknown -> response(CallStatus.OUTCOME_UNKNOWN, unknown.reason());
        });
    }

    private static ForwardResponse refused(ForwardedRequest request, Errors error, String why) {
        try {
            return ForwardResponse.newBuilder().setStatus(CallStatus.ANSWERED)
                    .setBody(request.serializeError(error, why)).setComplaint(why).build();
        } catch (RuntimeException e) {
            LOG.error("Failed to build an error response for the rejected {}: {}", request, why, e);
            return unreadable(why);
        }
    }

    private static ForwardResponse answered(ForwardedRequest request, ApiMessage response) {
        return answered(request.serialize(response));
    }

    static ForwardResponse answered(ByteString body) {
        return ForwardResponse.newBuilder().setStatus(CallStatus.ANSWERED).setBody(body).build();
    }

    private static ForwardResponse unreadable(String complaint) {
        return response(CallStatus.UNREADABLE, complaint);
    }

    private static ForwardResponse response(CallStatus status, String complaint) {
        return ForwardResponse.newBuilder().setStatus(status).setComplaint(complaint).build();
    }

    private ForwardResponse withLeader(ForwardResponse response) {
        QuorumController.Leader leader = controller.leader();
        return response.toBuilder()
                .setActiveController(io.tidemark.controller.call.ActiveController.newBuilder()
                        .setNodeId(leader.nodeId()).setEpoch(leader.epoch()))
                .build();
    }
}
