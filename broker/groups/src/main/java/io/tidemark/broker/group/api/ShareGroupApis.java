package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.lag.EndOffsets;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.ShareStateStore;
import io.tidemark.common.metadata.image.KnownFeatures;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Creates the handlers of the keys about the members and offsets of share groups (KIP-932). */
public final class ShareGroupApis {
    private ShareGroupApis() {}

    /** Returns one handler for each key. They refuse requests while the cluster has no share groups. */
    public static List<ApiHandler<?, ?>> all(GroupCoordinators groups, MetadataCache images,
            ShareStateStore states, EndOffsets ends) {
        return List.of(new IfEnabled<>(new ShareGroupHeartbeatApi(groups), images),
                new IfEnabled<>(new ShareGroupDescribeApi(groups), images),
                new IfEnabled<>(new DescribeShareGroupOffsetsApi(groups, images, states, ends), images),
                new IfEnabled<>(new AlterShareGroupOffsetsApi(groups), images),
                new IfEnabled<>(new DeleteShareGroupOffsetsApi(groups), images));
    }

    /** Passes requests on only if the level of {@code share.version} permits share groups. */
    private record IfEnabled<Q extends ApiMessage, R extends ApiMessage>(ApiHandler<Q, R> handler,
            MetadataCache images) implements ApiHandler<Q, R> {
        @Override
        public ApiKeys key() {
            return handler.key();
        }

        @Override
        @SuppressWarnings("unchecked") // A key has one type of response.
        public void handle(ApiRequest<Q> request, Responder<R> responder) {
            if (KnownFeatures.hasShareGroups(images.get()))
                handler.handle(request, responder);
            else
                responder.respond((R) ErrorResponses.of(key(), request.version(), request.body(),
                        Errors.UNSUPPORTED_VERSION, Errors.UNSUPPORTED_VERSION.message()));
        }
    }
}
