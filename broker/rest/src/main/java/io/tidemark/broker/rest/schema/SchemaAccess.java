package io.tidemark.broker.rest.schema;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.validation.ValueSchemas;
import io.tidemark.broker.rest.call.JsonReplies;
import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.RecentResults;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.apache.kafka.common.utils.Utils;

/** Resolves the schemas that calls name. Safe on any thread. */
public final class SchemaAccess {
    /** The most schemas in the records of one request or reply. */
    public static final int MAX_SCHEMAS_PER_CALL = 32;
    /** The registry's own clients must not wait behind more lookups than these. */
    private static final int MAX_LOOKUPS = 128;
    private static final int MAX_CACHED_CHARS = 2 << 20;
    private static final int ENTRY_CHARS = 500;

    private record QueryOfUser(Delegation user, SchemaQuery query) {}

    private final Gateway gateway;
    private final ValueSchemas registry;
    private final RecentResults<QueryOfUser, UsableSchema> recent;
    private final Semaphore lookups = new Semaphore(MAX_LOOKUPS);

    public SchemaAccess(Gateway gateway, ValueSchemas registry) {
        this.gateway = gateway;
        this.registry = registry;
        recent = new RecentResults<>(gateway.loop(), MAX_CACHED_CHARS,
                (key, schema) -> (long) ENTRY_CHARS + key.query().body().length()
                        + schema.parsed().canonicalText().length());
    }

    /**
     * Resolves schemas one after the other.
     *
     * @param onFailure gets the error of a schema, which is then left out; it may throw to fail all
     */
    public CompletableFuture<Map<SchemaQuery, UsableSchema>> resolve(RestCall call,
            Collection<SchemaQuery> queries, BiConsumer<SchemaQuery, RestError> onFailure) {
        Map<SchemaQuery, UsableSchema> found = new HashMap<>();
        CompletableFuture<Map<SchemaQuery, UsableSchema>> all = completedFuture(found);
        for (SchemaQuery query : queries)
            all = all.thenCompose(_ -> resolve(call, query).handle((schema, failure) -> {
                if (schema == null)
                    onFailure.accept(query, RestError.of(Objects.requireNonNull(failure)));
                else
                    found.put(query, schema);
                return found;
            }));
        return all;
    }

    private CompletableFuture<UsableSchema> resolve(RestCall call, SchemaQuery query) {
        return gateway.onLoop(() -> recent.get(new QueryOfUser(call.user(), query), () -> {
            if (!lookups.tryAcquire())
                throw RestError.unavailable("Too many schemas are being looked up; try again.");
            return completedFuture(query.toCall(call.http().caller()))
                    .thenComposeAsync(call.registry()::handle, gateway.workers())
                    .thenComposeAsync(reply -> parse(query, body(reply)), gateway.workers())
                    .whenComplete((_, _) -> lookups.release());
        }));
    }

    private static JsonNode body(HttpReply reply) {
        try {
            JsonNode body = SharedJson.mapper().readTree(Utils.toArray(reply.body()));
            if (reply.status() == JsonReplies.OK)
                return body;
            String message = "The schema registry answers: " + body.path("message").asText();
            // The registry's codes would collide with ours: its 40401 is a missing subject.
            throw switch (reply.status()) {
                case 403 -> RestError.forbidden(message);
                case 400, 404, 409, 422 -> new RestError(422, 42205, message);
                default -> RestError.unavailable(message);
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A schema that was registered just now may be missing in this node's image. */
    private CompletableFuture<UsableSchema> parse(SchemaQuery query, JsonNode found) {
        UUID guid = UUID.fromString(found.path("guid").asText());
        int id = found.path("id").asInt(query.id());
        return Optional.ofNullable(registry.images().current())
                .filter(image -> isPermitted(image, query, guid))
                .flatMap(image -> parse(image, query, guid, id))
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> registry.images().latest()
                        .handleAsync((image, _) -> Optional.ofNullable(image)
                                .flatMap(latest -> parse(latest, query, guid, id))
                                .orElseThrow(
                                        () -> RestError.unavailable("The schema registry is unavailable.")),
                                gateway.workers()));
    }

    /** The registry has chosen the context, as it does for any lookup of an id. */
    private static boolean isPermitted(RegistryImage image, SchemaQuery query, UUID guid) {
        if (!query.needsSubject())
            return true;
        String name = image.resolveAlias(SubjectName.parse(query.subject())).name();
        return image.versions().withGuid(guid)
                .anyMatch(each -> each.id() == query.id() && each.isLive()
                        && each.subject().name().equals(name));
    }

    private Optional<UsableSchema> parse(RegistryImage image, SchemaQuery query, UUID guid, int id) {
        if (!isPermitted(image, query, guid))
            throw new RestError(422, 42205,
                    ("Schema %d is no version of the subject '%s', or that version is deleted."
                            + " Send the schema itself, or name its subject in a write by v3.")
                            .formatted(id, query.subject()));
        try {
            return image.versions().withGuid(guid).filter(each -> id == 0 || each.id() == id).findFirst()
                    .map(version -> new UsableSchema(version.id(), version.content().type(),
                            registry.schemas().of(image, version)));
        } catch (InvalidSchemaException | RegistryException e) {
            throw new RestError(422, 42205, "The schema cannot be used: " + e.getMessage());
        }
    }
}
