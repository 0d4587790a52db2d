package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.call.RestError;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Reads the headers of a request's records, and bounds their number. Owned by one thread. */
final class HeaderReader {
    private static final int MAX_PER_REQUEST = 50_000;

    private int count;

    /** Reads an array of headers. Their name is called {@code name} in v3, and {@code key} by other proxies of v2. */
    List<Header> read(JsonBody json) {
        return json.array(MAX_PER_REQUEST, this::header);
    }

    private Header header(JsonBody json) {
        if (++count > MAX_PER_REQUEST)
            throw RestError.tooLarge("A request may have at most " + MAX_PER_REQUEST + " record headers.");
        String name = null;
        byte[] value = null;
        for (json.object(); json.nextField();) {
            switch (json.fieldName()) {
                case "name", "key" -> name = json.text();
                case "value" -> value = base64(json);
                default -> throw json.unknownField("name and value");
            }
        }
        if (name == null)
            throw json.invalid("needs a name");
        return new RecordHeader(name, value);
    }

    private static byte[] base64(JsonBody json) {
        try {
            return Base64.getDecoder().decode(json.text());
        } catch (IllegalArgumentException _) {
            throw json.invalid("must be base64");
        }
    }
}
