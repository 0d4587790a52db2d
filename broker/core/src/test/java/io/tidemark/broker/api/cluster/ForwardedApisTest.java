package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.wire.BodyCodec;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the forwarding of requests to the active controller. */
class ForwardedApisTest {
    private static final Forwarding NO_CONTROLLER = (_, _, _, _, _, _) -> {
        throw new AssertionError("nothing is sent on");
    };

    /** Each forwarded key is served in all its versions, so an error response must exist in each. */
    @Test
    void errorResponseExistsInEachVersion() {
        for (ApiHandler<?, ?> handler : ForwardedApis.all(() -> ClusterImage.EMPTY, NO_CONTROLLER)) {
            ApiKeys key = handler.key();
            for (short version = handler.oldestVersion(); version <= handler.latestVersion(); version++) {
                ApiMessage request = key.messageType.newRequest();
                ApiMessage response = ErrorResponses.of(key, version, request,
                        Errors.REQUEST_TIMED_OUT, "Nobody answers.");
                assertThat(BodyCodec.write(response, version).hasRemaining()).as("%s %d", key, version)
                        .isTrue();
            }
        }
    }

    @Test
    void eachKeyHasOneHandler() {
        assertThat(ForwardedApis.all(() -> ClusterImage.EMPTY, NO_CONTROLLER)).extracting(ApiHandler::key)
                .doesNotHaveDuplicates()
                .contains(ApiKeys.UPDATE_FEATURES, ApiKeys.DESCRIBE_QUORUM, ApiKeys.REMOVE_RAFT_VOTER);
    }
}
