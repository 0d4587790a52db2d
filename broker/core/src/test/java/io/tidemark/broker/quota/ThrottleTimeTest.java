package io.tidemark.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.tidemark.common.wire.BodyCodec;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class ThrottleTimeTest {
    @Test
    void eachResponseWithTheFieldReportsTheDelay() {
        for (ApiKeys key : ApiKeys.apisForListener(ListenerType.BROKER)) {
            ApiMessage response = key.messageType.newResponse();
            ThrottleTime.set(response, 5);
            assertThat(ThrottleTime.of(response)).as(key.name).isEqualTo(hasField(key) ? 5 : 0);
        }
    }

    private static boolean hasField(ApiKeys key) {
        return key.messageType.responseSchemas()[key.latestVersion(false)].get("throttle_time_ms") != null;
    }

    @Test
    void aVersionWithoutTheFieldLeavesItOut() {
        for (ApiKeys key : ApiKeys.apisForListener(ListenerType.BROKER)) {
            for (short version : new short[] {key.oldestVersion(), key.latestVersion(false)}) {
                ApiMessage response = key.messageType.newResponse();
                ThrottleTime.set(response, 5);
                assertThatCode(() -> BodyCodec.write(response, version)).as(key + " " + version)
                        .doesNotThrowAnyException();
            }
        }
    }
}
