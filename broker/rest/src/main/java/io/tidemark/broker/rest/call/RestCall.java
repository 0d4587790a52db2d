package io.tidemark.broker.rest.call;

import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpLimits;
import io.tidemark.broker.http.RecordCall;
import io.tidemark.common.status.Delegation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * A call with the delegation for its user. Its methods throw a {@link RestError} for what is malformed.
 *
 * @param variables the segments of the path where its route has variables
 */
public record RestCall(Delegation user, RecordCall http, Map<String, String> variables,
        HttpApplication registry) {

    public String variable(String name) {
        return Objects.requireNonNull(variables.get(name), name);
    }

    public String topic() {
        return variable("topic");
    }

    /** Refuses a path of v3 that names another cluster. */
    public void requireCluster(String clusterId) {
        if (!variable("cluster").equals(clusterId))
            throw new RestError(404, 404, "This is the cluster " + clusterId + ".");
    }

    public int partition() {
        return (int) number("The partition", variable("partition"), 0, Integer.MAX_VALUE);
    }

    public Optional<String> header(String lowerCaseName) {
        return Optional.ofNullable(http.head().headers().get(lowerCaseName));
    }

    /** Returns the Content-Type in lower case, without its parameters. */
    public String contentType() {
        return header("content-type").orElse("").split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    /** Returns the body, which must have the type {@code application/json}. */
    public byte[] jsonBody() {
        if (!contentType().equals(JsonReplies.JSON))
            throw new RestError(415, 415, "The Content-Type must be " + JsonReplies.JSON + ".");
        return body();
    }

    /** Returns the body. Each call decompresses it again, if it was sent with gzip. */
    public byte[] body() {
        if (!http.head().isCompressed())
            return http.body();
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(http.body()))) {
            byte[] body = in.readNBytes(HttpLimits.MAX_RECORDS_BODY_BYTES);
            if (in.read() >= 0)
                throw RestError.tooLarge("The decompressed body is larger than the limit of "
                        + HttpLimits.MAX_RECORDS_BODY_BYTES + " bytes.");
            return body;
        } catch (IOException _) {
            throw RestError
                    .malformed("The Content-Encoding is gzip, but the body is not gzip, or is damaged.");
        }
    }

    /** Refuses other parameters, since a misspelled one would silently have its default. */
    public void allowOnly(List<String> parameters) {
        for (String each : http.head().query().keySet()) {
            if (!parameters.contains(each))
                throw RestError.malformed("The parameter '" + each + "' is unknown; there are "
                        + String.join(", ", parameters) + ".");
        }
    }

    public Optional<String> parameter(String name) {
        return http.head().query().getOrDefault(name, List.of()).stream().findFirst();
    }

    public int parameter(String name, int min, int max, int otherwise) {
        return parameter(name).map(text -> (int) number(name, text, min, max)).orElse(otherwise);
    }

    public static long number(String name, String text, long min, long max) {
        try {
            long value = Long.parseLong(text);
            if (value >= min && value <= max)
                return value;
        } catch (NumberFormatException _) {
            // It gets the same error as a number that is out of range.
        }
        throw RestError.malformed(name + " must be a whole number from " + min + " to " + max + ".");
    }
}
