package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.NearestName;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.UnsupportedKeyReasons;
import java.util.Optional;

/** Creates the warning about an unknown name in a node's file; it omits the value, which may be secret. */
final class UnknownKey {
    private UnknownKey() {}

    static String message(String name) {
        String quoted = ConfigKey.quote(name);
        Optional<String> reason = UnsupportedKeyReasons.reason(name);
        if (reason.isPresent())
            return quoted + " is a key of Kafka's that has no effect here: " + reason.get() + ".";
        Optional<ConfigKey<?>> ofTopics = DynamicConfigKeys.TOPIC.find(name);
        if (ofTopics.isPresent())
            return quoted + " is a topic's key and has no effect in a node's file"
                    + ofTopics.get().synonym().map(key -> ": the node's key for it is " + key + ".")
                            .orElse(".");
        return quoted + " is not a key that is known, and has no effect"
                + NearestName.suggestion(name, NodeKeys.names());
    }
}
