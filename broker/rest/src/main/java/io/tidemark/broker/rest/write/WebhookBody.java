package io.tidemark.broker.rest.write;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonPointer;
import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.call.JsonSlice;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.webhook.WebhookOptions;
import io.tidemark.replication.record.RecordBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Turns the request of a webhook into one record, whose value is the body. Immutable.
 *
 * @param headers those of the request, each character of which is one byte as it was sent
 * @param headerPrefix precedes the name of each header of the record
 */
record WebhookBody(WebhookOptions options, Map<String, String> headers, String headerPrefix) {

    SubmittedRecord read(byte[] body) {
        List<Header> chosen = options.headers().stream().filter(headers::containsKey)
                .<Header>map(name -> new RecordHeader(headerPrefix + name, header(name).orElseThrow()))
                .toList();
        return new SubmittedRecord(SubmittedRecord.ANY_PARTITION, RecordBatch.NO_TIMESTAMP, key(body),
                unchanged(body), chosen);
    }

    private Optional<byte[]> header(String name) {
        return Optional.ofNullable(headers.get(name)).map(value -> value.getBytes(ISO_8859_1));
    }

    private static SubmittedField unchanged(byte[] bytes) {
        return new SubmittedField(FieldEncoding.Schemaless.UNCHANGED,
                new JsonSlice(bytes, 0, bytes.length, false));
    }

    private @Nullable SubmittedField key(byte[] body) {
        String header = options.keyHeader();
        JsonPointer field = options.keyField();
        if (header != null)
            return headers.containsKey(header) ? unchanged(header(header).orElseThrow())
                    : missing("header " + header);
        if (field == null)
            return null;
        JsonSlice found = JsonBody.find(body, field);
        if (found == null)
            return missing("field " + field);
        boolean losesQuotes = body[found.start()] == '"' && !options.isKeyJson();
        return new SubmittedField(
                losesQuotes ? FieldEncoding.Schemaless.STRING : FieldEncoding.Schemaless.JSON,
                found);
    }

    /** A misspelled name would otherwise spread the records of one key over all partitions, without a word. */
    private @Nullable SubmittedField missing(String source) {
        if (options.isKeyOptional())
            return null;
        throw RestError.invalid("The request lacks the " + source
                + " for its key. To store such a request without a key, set key_optional=true.");
    }
}
