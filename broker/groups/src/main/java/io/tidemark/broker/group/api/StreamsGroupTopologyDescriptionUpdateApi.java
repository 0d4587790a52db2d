package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * StreamsGroupTopologyDescriptionUpdate (key 93), version 0: describes the processors of an application for a plug-in of
 * the broker. There are no such plug-ins: heartbeats never ask for a description, and this request gets the response of a
 * Kafka node without a plug-in.
 */
public final class StreamsGroupTopologyDescriptionUpdateApi
        implements
            ApiHandler<StreamsGroupTopologyDescriptionUpdateRequestData, StreamsGroupTopologyDescriptionUpdateResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE;
    }

    @Override
    public AccessRule<StreamsGroupTopologyDescriptionUpdateRequestData, StreamsGroupTopologyDescriptionUpdateResponseData> accessRule() {
        return RequiredRights.one(request -> GroupRights.read(request.groupId()));
    }

    @Override
    public void handle(ApiRequest<StreamsGroupTopologyDescriptionUpdateRequestData> request,
            Responder<StreamsGroupTopologyDescriptionUpdateResponseData> responder) {
        responder.respond(new StreamsGroupTopologyDescriptionUpdateResponseData()
                .setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                .setErrorMessage("The broker has no topology description plugin."));
    }
}
