package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientSoftware;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.Comparator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ApiVersions (key 18), versions 0 to 5: the keys and versions that are served, and from version 3 on the levels of
 * features. From version 5 on a client can name the cluster and node that it expects (KIP-1242). A request of a later
 * version gets a response of version 0 with UNSUPPORTED_VERSION (KIP-511), and the client can retry.
 */
final class ApiVersionsApi implements ApiHandler<ApiVersionsRequestData, ApiVersionsResponseData> {
    /** The valid names and versions of client software (KIP-511). */
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private static final short FIRST_WITH_SOFTWARE = 3;
    private static final short LATEST = 5;
    private static final int NO_NODE = -1;

    private static final short FIRST_WITH_FEATURES = 3;

    /** Clients of earlier versions reject the whole response if a feature's lowest level is 0 (KIP-1022). */
    private static final short FIRST_WITH_LEVEL_0 = 4;

    private final int nodeId;
    private final Supplier<ClusterImage> images;

    /** Shared by all responses and never changed. A follower may ping its leader with this request for each record. */
    private final ApiVersionCollection served = new ApiVersionCollection();

    /** @param others the handlers of all other keys */
    ApiVersionsApi(int nodeId, Stream<ApiHandler<?, ?>> others, Supplier<ClusterImage> images) {
        this.nodeId = nodeId;
        this.images = images;
        Stream.concat(others, Stream.of(this)).map(ApiVersionsApi::range)
                .sorted(Comparator.comparingInt(ApiVersion::apiKey)).forEachOrdered(served::add);
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.API_VERSIONS;
    }

    @Override
    public AccessRule<ApiVersionsRequestData, ApiVersionsResponseData> accessRule() {
        return AccessRule.unrestricted();
    }

    @Override
    public short latestVersion() {
        return LATEST;
    }

    @Override
    public void handle(ApiRequest<ApiVersionsRequestData> request,
            Responder<ApiVersionsResponseData> responder) {
        Errors error = request.version() < FIRST_WITH_SOFTWARE ? Errors.NONE : check(request.body());
        if (error != Errors.NONE) {
            responder.respond(new ApiVersionsResponseData().setErrorCode(error.code()));
            return;
        }
        if (request.version() >= FIRST_WITH_SOFTWARE)
            request.connection().identity().announced(new ClientSoftware(request.body().clientSoftwareName(),
                    request.body().clientSoftwareVersion()));
        responder.respond(
                withFeatures(new ApiVersionsResponseData().setApiKeys(served), images.get(),
                        request.version()));
    }

    private Errors check(ApiVersionsRequestData request) {
        boolean namesCluster = request.clusterId() != null;
        boolean namesNode = request.nodeId() != NO_NODE;
        if (namesCluster != namesNode || !SOFTWARE.matcher(request.clientSoftwareName()).matches()
                || !SOFTWARE.matcher(request.clientSoftwareVersion()).matches())
            return Errors.INVALID_REQUEST;
        boolean isMisrouted = namesCluster
                && (request.nodeId() != nodeId || !request.clusterId().equals(images.get().clusterId()));
        return isMisrouted ? Errors.REBOOTSTRAP_REQUIRED : Errors.NONE;
    }

    /** Returns the response to a version that is not served; it lists the served versions of this key. */
    ApiVersionsResponseData unserved() {
        ApiVersionsResponseData response = new ApiVersionsResponseData()
                .setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        response.apiKeys().add(range(this));
        return response;
    }

    private static ApiVersion range(ApiHandler<?, ?> handler) {
        return new ApiVersion().setApiKey(handler.key().id).setMinVersion(handler.oldestAnnouncedVersion())
                .setMaxVersion(handler.latestVersion());
    }

    /** Adds the feature levels that this node supports, and those that the cluster has finalized (KIP-584). */
    static ApiVersionsResponseData withFeatures(ApiVersionsResponseData response, ClusterImage image,
            short version) {
        if (version < FIRST_WITH_FEATURES)
            return response;
        for (SupportedFeature each : KnownFeatures.ALL) {
            if (each.getMinLevel() > 0 || version >= FIRST_WITH_LEVEL_0)
                response.supportedFeatures().add(new SupportedFeatureKey().setName(each.getName())
                        .setMinVersion((short) each.getMinLevel()).setMaxVersion((short) each.getMaxLevel()));
        }
        image.features().byName().values().forEach(each -> response.finalizedFeatures()
                .add(new FinalizedFeatureKey().setName(each.getName())
                        .setMinVersionLevel((short) each.getLevel())
                        .setMaxVersionLevel((short) each.getLevel())));
        return response.setFinalizedFeaturesEpoch(image.endOffset());
    }
}
