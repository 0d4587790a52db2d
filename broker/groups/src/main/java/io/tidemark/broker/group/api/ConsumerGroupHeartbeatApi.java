package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.TopicRights;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.consumer.ConsumerHeartbeat;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.KnownFeatures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ConsumerGroupHeartbeat (key 68), versions 0 and 1: the only request by which members of a consumer group join, stay
 * and leave (KIP-848). From version 1 on they can subscribe by a regular expression.
 */
public record ConsumerGroupHeartbeatApi(GroupCoordinators groups, MetadataCache images,
        TopicRights visibility)
        implements
            ApiHandler<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public AccessRule<ConsumerGroupHeartbeatRequestData, ConsumerGroupHeartbeatResponseData> accessRule() {
        return RequiredRights
                .only(request -> GroupRights.ofMember(request.groupId(), request.subscribedTopicNames()));
    }

    @Override
    public void handle(ApiRequest<ConsumerGroupHeartbeatRequestData> request,
            Responder<ConsumerGroupHeartbeatResponseData> responder) {
        if (!KnownFeatures.hasConsumerGroups(images.get())) {
            responder.respond(refusal(Errors.UNSUPPORTED_VERSION));
            return;
        }
        GroupClient client = GroupClient.of(request);
        groups.<ConsumerGroupHeartbeatResponseData>submit(request.body().groupId(),
                (machine, step, callback) -> machine.consumers().heartbeat(
                        new ConsumerHeartbeat(client, request.body(), topics -> visible(request, topics),
                                callback),
                        step),
                ConsumerGroupHeartbeatApi::refusal, responder::respond);
    }

    /** Evaluated for each step of a search, so that a heartbeat which waits does not keep outdated ACLs. */
    private CompletableFuture<List<String>> visible(ApiRequest<?> request, List<String> topics) {
        CompletableFuture<Optional<Predicate<String>>> rights = new CompletableFuture<>();
        visibility.resolve(request, topics::stream, rights::complete);
        return rights.thenApply(isVisible -> topics.stream().filter(isVisible.orElseThrow()).toList());
    }

    private static ConsumerGroupHeartbeatResponseData refusal(Errors error) {
        return new ConsumerGroupHeartbeatResponseData().setErrorCode(error.code());
    }
}
