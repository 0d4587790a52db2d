package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.RegistryRoute.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.SchemaType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The routes that name no subject. They show a schema to a caller who may see any subject that has it. */
final class SchemaRoutes {

    static final List<RegistryRoute> ALL = List.of(
            immutable("GET /", _ -> RegistryJson.object()),
            // Serializers ask for the subjects that are associated with a topic, and without any use its name.
            immutable("GET /associations/resources/{namespace}/{name}", _ -> RegistryJson.array()),
            query("GET /contexts", SchemaRoutes::contexts),
            query("GET /schemas", SchemaRoutes::schemas),
            immutable("GET /schemas/types", _ -> RegistryReplies.texts(Stream.of(SchemaType.values()))),
            immutable("GET /schemas/ids/{id}", SchemaRoutes::schemaOfId),
            immutable("GET /schemas/ids/{id}/schema", request -> new TextNode(request.text(byId(request)))),
            query("GET /schemas/ids/{id}/subjects", request -> RegistryReplies
                    .texts(request.page(versionsOfId(request).map(SubjectVersion::subject).distinct()))),
            query("GET /schemas/ids/{id}/versions", request -> RegistryReplies.objects(
                    request.page(versionsOfId(request))
                            .map(each -> each.toJson().retain("subject", "version")))),
            immutable("GET /schemas/guids/{guid}",
                    request -> request.describe(byGuid(request))
                            .without(List.of("subject", "version", "id"))),
            query("GET /schemas/guids/{guid}/ids", SchemaRoutes::idsOfGuid));

    private static final int MAX_PAGE_SCHEMAS = 1_000;
    private static final int MAX_PAGE_BYTES = 8 << 20;

    private SchemaRoutes() {}

    private static RegistryRoute immutable(String line, Function<RegistryRequest, JsonNode> read) {
        return RegistryRoute.of(line, new RegistryRoute.Query(RegistryRoute.Freshness.IMMUTABLE, read));
    }

    private static JsonNode contexts(RegistryRequest request) {
        return RegistryReplies.texts(request.page(request.image().maxIds().keySet().stream()
                .map(each -> new SubjectName(each, ""))
                .filter(scope -> scope.equals(SubjectName.DEFAULT) || request.maySee(scope)
                        || request.versions().inScope(scope).anyMatch(each -> request.maySee(each.subject())))
                .map(SubjectName::context)));
    }

    private static JsonNode schemas(RegistryRequest request) {
        boolean withDeleted = request.withDeleted();
        long perSubject = request.flag("latestOnly") ? 1 : Long.MAX_VALUE;
        Stream<SubjectVersion> all = request.listedSubjects(false).flatMap(
                each -> request.versions().newestFirst(each, withDeleted).limit(perSubject).toList()
                        .reversed().stream());
        ArrayNode page = RegistryJson.array();
        long bytes = 0;
        for (SubjectVersion each : request.page(all).limit(MAX_PAGE_SCHEMAS).toList()) {
            ObjectNode entry = request.describe(each);
            page.add(entry);
            bytes += RegistryJson.bytes(entry).length;
            if (bytes > MAX_PAGE_BYTES)
                break;
        }
        return page;
    }

    private static JsonNode schemaOfId(RegistryRequest request) {
        SubjectVersion version = byId(request);
        ObjectNode reply = request.describe(version).without("id");
        if (!request.flag("fetchMaxId"))
            return reply;
        request.leaveFastPath();
        return reply.put("maxId", request.image().maxId(version.context()));
    }

    /**
     * Each context has its own ids, and the parameter {@code subject} tells which one is meant: the context that it
     * names, or else any in which a subject of its name has the id, or else the default one.
     */
    private static SubjectVersion byId(RegistryRequest request) {
        int id = RegistryRequest.parseInt(request.routed().variable("id"))
                .orElseThrow(() -> RegistryError.UNKNOWN_ROUTE
                        .exception("A schema's id must be a 32-bit number."));
        SubjectName hint = request.image()
                .resolveAlias(request.routed().subject(request.parameter("subject").orElse("")));
        boolean mayBeElsewhere = !hint.isContext() && hint.context().equals(SubjectName.DEFAULT_CONTEXT);
        Optional<SubjectVersion> hinted = request.versions().withId(id, hint).findFirst().or(() -> {
            request.leaveFastPath();
            return request.versions().withId(id)
                    .filter(each -> mayBeElsewhere && each.subject().name().equals(hint.name())).findFirst();
        });
        SubjectName context = hinted.map(SubjectVersion::subject).orElse(hint).wholeContext();
        return firstVisible(request, request.routed().variable("id"),
                () -> Stream.concat(hinted.stream(), request.versions().withId(id, context)));
    }

    private static SubjectVersion byGuid(RegistryRequest request) {
        String text = request.routed().variable("guid");
        return firstVisible(request, text,
                () -> SchemaContent.parseGuid(text).map(request.versions()::withGuid)
                        .orElseGet(Stream::empty));
    }

    private static SubjectVersion firstVisible(RegistryRequest request, String name,
            Supplier<Stream<SubjectVersion>> versions) {
        return versions.get().filter(each -> request.maySee(each.subject())).findFirst().orElseThrow(() -> {
            request.leaveFastPath();
            return versions.get().findFirst()
                    .map(hidden -> request.refusal(SubjectRights.of(AclOperation.DESCRIBE, hidden.subject()),
                            "Schema " + name
                                    + " needs the right Describe on the topic of one of its subjects."))
                    .orElseGet(
                            () -> RegistryError.SCHEMA_NOT_FOUND.exception("Schema " + name + " not found"));
        });
    }

    private static Stream<SubjectVersion> versionsOfId(RegistryRequest request) {
        SubjectVersion found = byId(request);
        return request.versions().withId(found.id(), found.subject().wholeContext())
                .filter(each -> (each.isLive() || request.withDeleted()) && request.maySee(each.subject()));
    }

    private static JsonNode idsOfGuid(RegistryRequest request) {
        return RegistryReplies.objects(request.versions().withGuid(byGuid(request).guid())
                .filter(each -> request.maySee(each.subject()))
                .map(each -> RegistryJson.object().put("context", each.context()).put("id", each.id()))
                .distinct());
    }
}
