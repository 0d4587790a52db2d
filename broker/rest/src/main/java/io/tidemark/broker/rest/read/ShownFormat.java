package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.call.RestError;
import java.util.stream.Stream;

/** How a client wants to get keys or values. One that is not of this format comes in base64, and says so. */
public enum ShownFormat {
    STRING, JSON, BINARY, SCHEMA;

    public static ShownFormat parse(String name, String text) {
        return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(text)).findFirst()
                .orElseThrow(() -> RestError.malformed(name + " must be string, json, binary or schema."));
    }
}
