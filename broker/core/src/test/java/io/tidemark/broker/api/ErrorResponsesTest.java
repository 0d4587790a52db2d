package io.tidemark.broker.api;

import io.tidemark.common.wire.BodyCodec;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** Tests that each request of a client can be refused as a whole. */
class ErrorResponsesTest {
    /** A request for everything often has null instead of a list. Produce with acks=0 has no response. */
    @Test
    void everyRequestCanBeRefusedInEachVersionAlsoWithNullLists() {
        SoftAssertions all = new SoftAssertions();
        for (ApiKeys key : ApiKeys.apisForListener(ListenerType.BROKER)) {
            if (key != ApiKeys.PRODUCE)
                for (short version : key.allVersions())
                    for (ApiMessage request : requests(key, version))
                        all.assertThatCode(() -> BodyCodec.write(ErrorResponses.of(key, version, request,
                                Errors.CLUSTER_AUTHORIZATION_FAILED, "no"), version))
                                .as("%s %d: %s", key, version, request).doesNotThrowAnyException();
        }
        all.assertAll();
    }

    /** Returns an empty request, and one for each list that may be null. */
    private static List<ApiMessage> requests(ApiKeys key, short version) {
        List<ApiMessage> requests = new ArrayList<>(List.of(key.messageType.newRequest()));
        for (Method each : key.messageType.newRequest().getClass().getMethods()) {
            if (!each.getName().startsWith("set")
                    || !Collection.class.isAssignableFrom(each.getParameterTypes()[0]))
                continue;
            ApiMessage request = key.messageType.newRequest();
            if (isValidWithNull(request, each, version))
                requests.add(request);
        }
        return requests;
    }

    private static boolean isValidWithNull(ApiMessage request, Method setter, short version) {
        try {
            setter.invoke(request, (Object) null);
            BodyCodec.write(request, version);
            return true;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(request + " has no such setter", e);
        } catch (RuntimeException notNullable) {
            return false;
        }
    }
}
