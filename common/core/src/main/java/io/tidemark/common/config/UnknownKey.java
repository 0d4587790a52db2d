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

    static boolean mayBeOfPlugin(String name) {
        return UnsupportedKeyReasons.reason(name).isEmpty() && DynamicConfigKeys.TOPIC.find(name).isEmpty();
    }

    static String message(String name, boolean hasPlugins) {
        String quoted = ConfigKey.quote(name);
        Optional<String> reason = UnsupportedKeyReasons.reason(name);
        if (reason.isPresent())
            return quoted + " is a Kafka key that has no effect here: " + reason.get() + ".";
        Optional<ConfigKey<?>> ofTopics = DynamicConfigKeys.TOPIC.find(name);
        if (ofTopics.isPresent())
            return quoted + " is a topic config and has no effect in a node's file"
                    + ofTopics.get().synonym().map(key -> ": the broker config for it is " + key + ".")
                            .orElse(".");
        return quoted + " is an unknown key, and has no effect"
                + (hasPlugins ? " unless a plug-in reads it" : "")
                + NearestName.suggestion(name, NodeKeys.names());
    }
}
