package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A response of the registry.
 *
 * @param body a missing node if it is not JSON
 * @param isStale whether the server could not confirm that it has the newest changes
 */
public record RegistryResponse(String address, int status, JsonNode body, boolean isStale) {

    public static final String STALE_HEADER = "Tidemark-Stale";
    /** The error of a registry whose write to its topic was not acknowledged in time. */
    private static final int TIMED_OUT = 50_002;

    public static RegistryResponse of(String address, int status, byte[] body, boolean isStale) {
        try {
            return new RegistryResponse(address, status, RestJson.parse(body), isStale);
        } catch (IOException notJson) {
            return new RegistryResponse(address, status, MissingNode.getInstance(), isStale);
        }
    }

    /** Whether the same request may succeed a moment later. */
    boolean isTemporary() {
        return status >= 500 || status == 429;
    }

    /** Returns this response, unless it may be incomplete. */
    RegistryResponse upToDate() throws CommandException {
        if (isStale)
            throw new CommandException("The registry at " + address
                    + " may lack schemas at the moment; 'tidemark cluster status' shows why");
        return this;
    }

    /** Returns the body, or nothing if the registry lacks what the request names. An unknown route is a failure. */
    Optional<JsonNode> find() throws CommandException {
        return body.path("error_code").asInt() / 100 == 404 ? Optional.empty() : Optional.of(require());
    }

    JsonNode require() throws CommandException {
        if (status / 100 == 2 && !body.isMissingNode())
            return body;
        if (!body.has("error_code"))
            throw unexpected();
        throw new CommandException("%s (error %d of %s)%s".formatted(
                body.path("message").asText().replaceFirst("\\.$", ""), body.path("error_code").asInt(),
                address,
                body.path("error_code").asInt() == TIMED_OUT ? "; a change may have taken effect" : ""));
    }

    /** Returns a body of the expected form. */
    JsonNode require(Predicate<JsonNode> isExpected) throws CommandException {
        if (!isExpected.test(require()))
            throw unexpected();
        return body;
    }

    private CommandException unexpected() {
        return new CommandException(
                "The server at " + address + " does not answer as a schema registry (HTTP status " + status
                        + ")");
    }
}
