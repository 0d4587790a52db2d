package io.tidemark.testing.conformance.access;

import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A request that each principal sends.
 *
 * @param label distinguishes requests of one version
 */
record AccessRequest(ApiKeys key, short version, String label, Body body) {
    /** What a body depends on. */
    record Sender(String principal, Map<String, Uuid> topicIds) {
        /** Returns a topic's id; a random one if there is no such topic. */
        Uuid topicId(String name) {
            return topicIds.computeIfAbsent(name, _ -> Uuid.randomUuid());
        }
    }

    interface Body {
        ApiMessage of(Sender sender);
    }

    static AccessRequest of(ApiKeys key, int version, String label, ApiMessage body) {
        return new AccessRequest(key, (short) version, label, _ -> body);
    }

    static AccessRequest by(ApiKeys key, int version, String label, Body body) {
        return new AccessRequest(key, (short) version, label, body);
    }

    @Override
    public String toString() {
        return key.name + " " + version + ", " + label;
    }
}
