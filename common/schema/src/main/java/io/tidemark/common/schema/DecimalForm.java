package io.tidemark.common.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.RawValue;

/** How the decimals of Avro and Protobuf are written in JSON. Both forms have all digits. */
public enum DecimalForm {
    /** In quotes, so that no reader rounds it. */
    STRING,
    /** Without quotes, so that a search can tell it from a string of digits. */
    NUMBER;

    /** Returns a decimal in this form, given its node as a string. */
    public JsonNode of(JsonNode numeral) {
        return this == STRING ? numeral
                : JsonNodeFactory.instance.rawValueNode(new RawValue(numeral.asText()));
    }
}
