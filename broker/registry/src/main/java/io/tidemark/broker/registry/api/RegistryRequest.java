package io.tidemark.broker.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.broker.registry.change.DefectCheck;
import io.tidemark.broker.registry.change.SubmittedSchema;
import io.tidemark.broker.registry.resolve.ParsedSchemas;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryException;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryJson;
import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.broker.registry.state.VersionIndex;
import io.tidemark.broker.registry.state.VersionKey;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/**
 * What a route sees of a call: its validated parameters and the caller's rights, with the image to answer from.
 *
 * @param isFastPath whether this is a first attempt on the event loop, with an image that may lack the newest changes
 */
record RegistryRequest(RoutedCall routed, RegistryImage image, ParsedSchemas schemas, boolean isFastPath) {

    /** Ends an attempt on the fast path. */
    static final class Deferred extends RuntimeException {

        private static final long serialVersionUID = 1;

        private Deferred() {
            super(null, null, false, false);
        }
    }

    private static final String ALL_CONTEXTS = ":*:";

    VersionIndex versions() {
        return image.versions();
    }

    /** Has the route run again on the pool with the latest image, unless it does already. */
    void leaveFastPath() {
        if (isFastPath)
            throw new Deferred();
    }

    // ---- rights

    void require(AccessRight right) {
        if (!routed.call().caller().has(right))
            throw refusal(right, right.missingFor(routed.call().caller().principal()) + ".");
    }

    RegistryException refusal(AccessRight missing, String message) {
        routed.call().caller().auditRefusal(routed.route().toString(), missing);
        return RegistryError.FORBIDDEN.exception(message);
    }

    boolean maySee(SubjectName subject) {
        return routed.call().caller().has(SubjectRights.of(AclOperation.DESCRIBE, subject));
    }

    // ---- the path

    /** Returns the subject of the path as it is written, or without one the context, if the caller has the right. */
    SubjectName scope(AclOperation operation) {
        SubjectName scope = routed.subject(routed.variable("subject"));
        require(SubjectRights.of(operation, scope));
        return scope;
    }

    /** As {@link #scope}, but follows an alias; then the caller needs the right on both subjects. */
    SubjectName subject(AclOperation operation) {
        SubjectName subject = image.resolveAlias(scope(operation));
        require(SubjectRights.of(operation, subject));
        return subject;
    }

    VersionKey version(AclOperation operation) {
        return new VersionKey(subject(operation), versionNumber());
    }

    int versionNumber() {
        String text = routed.variable("version").strip();
        int version = text.equalsIgnoreCase("latest") ? VersionKey.LATEST : parseInt(text).orElse(0);
        if (version < 1 && version != VersionKey.LATEST)
            throw RegistryError.INVALID_VERSION
                    .exception(
                            "The specified version '" + text
                                    + "' is not a valid version id: use a positive 32-bit number or 'latest'.");
        return version;
    }

    static Optional<Integer> parseInt(String text) {
        try {
            return Optional.of(Integer.parseInt(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    // ---- parameters

    Optional<String> parameter(String name) {
        return routed.parameters(name).stream().findFirst();
    }

    boolean flag(String name) {
        return routed.flag(name);
    }

    /** Returns whether the caller asks for soft-deleted versions too. */
    boolean withDeleted() {
        return flag("deleted") || flag("deletedOnly");
    }

    /** Applies {@code offset} and {@code limit}. */
    <T> Stream<T> page(Stream<T> all) {
        int limit = number("limit");
        return all.skip(Math.max(0, number("offset"))).limit(limit > 0 ? limit : Long.MAX_VALUE);
    }

    private int number(String name) {
        return parseInt(parameter(name).orElse("0"))
                .orElseThrow(() -> RegistryError.BAD_REQUEST
                        .exception("The parameter '" + name + "' must be a number."));
    }

    /** Returns the subjects that begin with {@code subjectPrefix} and that the caller may see. */
    Stream<SubjectName> listedSubjects(boolean inAllContextsByDefault) {
        String text = parameter("subjectPrefix").orElse(inAllContextsByDefault ? ALL_CONTEXTS : "");
        boolean hasWildcard = text.startsWith(ALL_CONTEXTS);
        SubjectName prefix = routed.subject(hasWildcard ? text.substring(ALL_CONTEXTS.length()) : text);
        boolean inAllContexts = hasWildcard && routed.context().isEmpty();
        return versions().subjects().stream()
                .filter(each -> (inAllContexts || each.context().equals(prefix.context()))
                        && each.name().startsWith(prefix.name()) && maySee(each));
    }

    // ---- schemas

    ObjectNode body() {
        return RegistryJson.parse(routed.call().body());
    }

    /** Returns the schema in a body, if the caller may see what it refers to. */
    SchemaContent content(JsonNode body, SubjectName subject) {
        SchemaContent content = SchemaContent.from(body);
        // All are checked before the first is refused, so that a plug-in is asked about them in one round.
        List<SubjectName> hidden = content.references().stream()
                .map(each -> each.target(subject.context()).subject())
                .filter(each -> !maySee(each)).toList();
        hidden.forEach(each -> require(SubjectRights.of(AclOperation.DESCRIBE, each)));
        return content;
    }

    /** Returns the schema in the body as a possible new version, or fails as its registration would. */
    SubmittedSchema submitted(SubjectName subject) {
        SubmittedSchema schema = SubmittedSchema.of(image, schemas, subject, content(body(), subject),
                flag("normalize"));
        new DefectCheck(image, schemas).requireNoNewDefect(schema);
        return schema;
    }

    /** Returns the text of a version in the requested format. */
    String text(SubjectVersion version) {
        return parameter("format").filter(each -> !each.isEmpty())
                .flatMap(format -> {
                    leaveFastPath();
                    return schemas.of(image, version).formatted(format);
                }).orElse(version.content().text());
    }

    ObjectNode describe(SubjectVersion version) {
        return version.toJson().put("schema", text(version)).put("ts", version.timestampMs())
                .put("deleted", version.isDeleted());
    }
}
