package io.tidemark.broker.registry.api;

import static io.tidemark.broker.registry.api.RegistryRoute.query;
import static io.tidemark.broker.registry.api.RegistryRoute.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.broker.registry.change.ImportSchema;
import io.tidemark.broker.registry.change.RegisterSchema;
import io.tidemark.broker.registry.change.SchemaDeletions;
import io.tidemark.broker.registry.change.SchemaLookup;
import io.tidemark.broker.registry.state.RegistryChange;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.RegistryMode;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.schema.InvalidSchemaException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The routes below {@code /subjects}. */
final class SubjectRoutes {

    static final List<RegistryRoute> ALL = List.of(
            query("GET /subjects", SubjectRoutes::subjects),
            query("POST /subjects/{subject}", SubjectRoutes::lookUp),
            update("DELETE /subjects/{subject}", SubjectRoutes::deleteSubject,
                    numbers -> RegistryReplies.numbers(numbers.stream())),
            query("GET /subjects/{subject}/metadata", SubjectRoutes::latestWithMetadata),
            query("GET /subjects/{subject}/versions", SubjectRoutes::versions),
            update("POST /subjects/{subject}/versions", SubjectRoutes::register,
                    version -> version.toJson().without("subject")),
            query("GET /subjects/{subject}/versions/{version}",
                    request -> request.describe(version(request))),
            update("DELETE /subjects/{subject}/versions/{version}", SubjectRoutes::deleteVersion,
                    IntNode::new),
            query("GET /subjects/{subject}/versions/{version}/schema",
                    request -> new TextNode(request.text(version(request)))),
            query("GET /subjects/{subject}/versions/{version}/referencedby", SubjectRoutes::referrers));

    private SubjectRoutes() {}

    private static JsonNode subjects(RegistryRequest request) {
        // Our own parameter: without it, an export could not find the settings of subjects without versions.
        if (request.flag("configured"))
            return RegistryReplies
                    .texts(request.page(Stream.of(request.image().configs(), request.image().modes())
                            .flatMap(each -> each.keySet().stream()).distinct().filter(request::maySee)));
        Predicate<Boolean> isListed = listed(request);
        return RegistryReplies.texts(request.page(request.listedSubjects(true)
                .filter(each -> isListed
                        .test(request.versions().newestFirst(each, false).findAny().isPresent()))
                .map(SubjectName::toString).sorted()));
    }

    private static JsonNode versions(RegistryRequest request) {
        SubjectName subject = request.subject(AclOperation.DESCRIBE);
        request.versions().requireSubject(subject, request.withDeleted());
        Predicate<Boolean> isListed = listed(request);
        return RegistryReplies.numbers(request.page(request.versions().of(subject).values().stream()
                .filter(each -> isListed.test(each.isLive())).map(SubjectVersion::version)));
    }

    /** Returns whether a list has an entry, by whether that is live. */
    private static Predicate<Boolean> listed(RegistryRequest request) {
        boolean withLive = !request.flag("deletedOnly");
        boolean withDeleted = request.withDeleted();
        return isLive -> isLive ? withLive : withDeleted;
    }

    private static SubjectVersion version(RegistryRequest request) {
        return request.versions().require(request.version(AclOperation.DESCRIBE), request.withDeleted());
    }

    private static JsonNode referrers(RegistryRequest request) {
        VersionKey key = request.version(AclOperation.DESCRIBE);
        SubjectVersion version = request.versions().require(key, key.version() != VersionKey.LATEST);
        return RegistryReplies.numbers(request.page(request.versions().referringTo(version.key())
                .filter(SubjectVersion::isLive).map(SubjectVersion::id).distinct().sorted()));
    }

    private static JsonNode lookUp(RegistryRequest request) {
        SubjectName subject = request.subject(AclOperation.DESCRIBE);
        request.versions().requireSubject(subject, request.withDeleted());
        return new SchemaLookup(request.image(), request.schemas(), subject, request.withDeleted())
                .find(request.content(request.body(), subject), request.flag("normalize"))
                .map(found -> found.toJson().put("schema", request.text(found)))
                .orElseThrow(SubjectRoutes::notFound);
    }

    private static JsonNode latestWithMetadata(RegistryRequest request) {
        SubjectName subject = request.subject(AclOperation.DESCRIBE);
        List<String> keys = request.routed().parameters("key");
        List<Optional<String>> values = request.routed().parameters("value").stream().map(Optional::of)
                .toList();
        request.versions().requireSubject(subject, request.withDeleted());
        return request.versions().newestFirst(subject, request.withDeleted())
                .filter(each -> keys.size() == values.size() && IntStream.range(0, keys.size())
                        .allMatch(i -> each.content().property(keys.get(i)).equals(values.get(i))))
                .findFirst().map(request::describe).orElseThrow(SubjectRoutes::notFound);
    }

    private static RegistryException notFound() {
        return RegistryError.SCHEMA_NOT_FOUND.exception("Schema not found");
    }

    private static RegistryChange<SubjectVersion> register(RegistryRequest request) {
        SubjectName subject = request.subject(AclOperation.WRITE);
        JsonNode body = request.body();
        if (!body.path("schemaTagsToAdd").isEmpty() || !body.path("schemaTagsToRemove").isEmpty())
            throw new InvalidSchemaException("The registry does not edit tags; write them into the schema.");
        SchemaContent content = request.content(body, subject);
        int id = RegistryJson.integer(body, "id", -1);
        int version = RegistryJson.integer(body, "version", 0);
        boolean isImporting = request.image().mode(subject) == RegistryMode.IMPORT;
        // Some clients send 0 for no id.
        if (id < 0 || (id == 0 && !isImporting))
            return new RegisterSchema(request.schemas(), subject, content, request.flag("normalize"),
                    version);
        // Ids are shared by all subjects.
        request.require(AccessRight.onCluster(AclOperation.ALTER));
        return new ImportSchema(request.schemas(), new VersionKey(subject, version), id,
                SchemaContent.parseGuid(RegistryJson.text(body, "guid", "")), content,
                request.flag("verbatim"));
    }

    private static RegistryChange<List<Integer>> deleteSubject(RegistryRequest request) {
        SubjectName subject = request.scope(AclOperation.DELETE);
        return image -> SchemaDeletions.ofSubject(image, subject, request.flag("permanent"));
    }

    private static RegistryChange<Integer> deleteVersion(RegistryRequest request) {
        // A deletion follows no alias.
        VersionKey key = new VersionKey(request.scope(AclOperation.DELETE), request.versionNumber());
        return image -> SchemaDeletions.ofVersion(image, key, request.flag("permanent"));
    }
}
