package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.streams.StreamsHeartbeat;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.KnownFeatures;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupHeartbeat (key 88), versions 0 and 1: the only request by which members of a Kafka Streams application
 * join, stay and leave (KIP-1071). Internal topics that the application lacks are created with the rights of the member
 * that asks.
 */
record StreamsGroupHeartbeatApi(GroupCoordinators groups, MetadataCache images, ApplicationTopics topics)
        implements
            ApiHandler<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.STREAMS_GROUP_HEARTBEAT;
    }

    @Override
    public AccessRule<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> accessRule() {
        return RequiredRights.only(StreamsGroupHeartbeatApi::neededRights);
    }

    /** A member of a Kafka Streams application needs all topics of the application. */
    private static List<AccessRight> neededRights(StreamsGroupHeartbeatRequestData request) {
        return GroupRights.ofMember(request.groupId(), request.topology() == null ? null
                : request.topology().subtopologies().stream()
                        .flatMap(each -> Stream.concat(each.sourceTopics().stream(),
                                Stream.concat(each.repartitionSourceTopics().stream(),
                                        each.stateChangelogTopics().stream()).map(TopicInfo::name)))
                        .distinct().toList());
    }

    @Override
    public void handle(ApiRequest<StreamsGroupHeartbeatRequestData> request,
            Responder<StreamsGroupHeartbeatResponseData> responder) {
        if (!KnownFeatures.hasStreamsGroups(images.get())) {
            responder.respond(StreamsHeartbeat.Result.refused(Errors.UNSUPPORTED_VERSION, null).response());
            return;
        }
        GroupClient client = GroupClient.of(request);
        groups.<StreamsHeartbeat.Result>submit(request.body().groupId(),
                (machine, step, callback) -> machine.streams()
                        .heartbeat(new StreamsHeartbeat(client, request.body(), callback), step),
                error -> StreamsHeartbeat.Result.refused(error, null),
                result -> respond(result, request, responder));
    }

    /** Has missing topics created; the response says so if that is impossible. */
    private void respond(StreamsHeartbeat.Result result, ApiRequest<?> request,
            Responder<StreamsGroupHeartbeatResponseData> responder) {
        if (result.missing().isEmpty())
            responder.respond(result.response());
        else
            topics.create(result.missing(), request,
                    problem -> responder.respond(withProblem(result, problem)));
    }

    private static StreamsGroupHeartbeatResponseData withProblem(StreamsHeartbeat.Result result,
            @Nullable String problem) {
        if (problem != null)
            result.response().status().stream()
                    .filter(each -> each.statusCode() == Status.MISSING_INTERNAL_TOPICS.code())
                    .forEach(each -> each
                            .setStatusDetail(each.statusDetail() + " " + GroupRefusal.abbreviate(problem)));
        return result.response();
    }
}
