package io.tidemark.broker.registry.state;

import com.fasterxml.jackson.databind.JsonNode;

/** Which changes a subject accepts. */
public enum RegistryMode {
    READWRITE,
    READONLY,
    /** As {@link #READONLY}, whatever the modes of the scopes below it are. */
    READONLY_OVERRIDE,
    /** Clients choose ids and versions, and compatibility is not checked. */
    IMPORT;

    /** Reads the field {@code mode} of a request or a record. */
    public static RegistryMode from(JsonNode json) {
        return RegistryJson.constant(RegistryMode.class, "mode", RegistryJson.text(json, "mode", ""),
                RegistryError.INVALID_MODE);
    }

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }
}
