package io.tidemark.controller.decision.config;

import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.jspecify.annotations.Nullable;

/**
 * One operation on a key of a resource.
 *
 * @param type null if the number in the request is unknown
 * @param value null if there is none
 */
record ConfigOperation(String key, @Nullable OpType type, @Nullable String value, boolean isImplied) {
    ConfigOperation(String key, @Nullable OpType type, @Nullable String value) {
        this(key, type, value, false);
    }

    static ConfigOperation set(String key, @Nullable String value) {
        return new ConfigOperation(key, OpType.SET, value);
    }

    /** The implied deletion of a key that a request to replace all configs leaves out. */
    static ConfigOperation omitted(String key) {
        return new ConfigOperation(key, OpType.DELETE, null, true);
    }
}
