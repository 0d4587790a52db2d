package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls of the registry's REST API. */
public final class RegistryClient implements AutoCloseable {

    /** Which versions a listing has. */
    public enum VersionListing {
        /** Including those that are soft-deleted. */
        ALL,
        /** The latest live one of each subject. */
        LATEST
    }

    private final RegistryExchange transport;

    public RegistryClient(RegistryExchange transport) {
        this.transport = transport;
    }

    /** Creates a client for the source of an import. It has only the settings of its own file. */
    public static RegistryClient ofSource(String urls, @Nullable Path file) throws CommandException {
        return new RegistryClient(new RegistryTransport(RegistryAddress.parseAll(urls, false),
                RegistryProperties.of(file == null ? Map.of() : PropertiesFile.read(file)), "--from",
                "--from-config"));
    }

    public SettingsClient settings() {
        return new SettingsClient(transport);
    }

    public List<String> subjects() throws CommandException {
        return texts(get("/subjects").require(JsonNode::isArray));
    }

    public List<String> subjectsOfAllContexts() throws CommandException {
        return texts(get("/subjects?subjectPrefix=:*:").require(JsonNode::isArray));
    }

    /** Returns the prefixes of the contexts other than the default one. Old registries have no such route. */
    public List<String> contexts() throws CommandException {
        RegistryResponse response = get("/contexts");
        return response.status() == 404 ? List.of()
                : texts(response.require(JsonNode::isArray)).stream().filter(each -> !each.equals("."))
                        .map(each -> ":" + each + ":").toList();
    }

    /** Returns the scopes that have settings. Other registries ignore the parameter, and return their subjects. */
    public List<String> configuredScopes() throws CommandException {
        return texts(get("/subjects?configured=true").upToDate().require(JsonNode::isArray));
    }

    /** Passes on the versions of all contexts, a page at a time. */
    public void forEachVersion(VersionListing listing, Consumer<RegisteredVersion> action)
            throws CommandException {
        new VersionPages(this, listing).forEach(contexts().isEmpty() ? "" : ":*:", action);
    }

    /** Returns the numbers of a subject's versions in ascending order; none if there is no such subject. */
    public List<Integer> versions(String subject, boolean withDeleted) throws CommandException {
        return get(path(subject) + "/versions?deleted=" + withDeleted).find().map(RegistryClient::numbers)
                .orElse(List.of());
    }

    /** Returns a version. One that is named by its number may be soft-deleted. */
    public Optional<RegisteredVersion> find(VersionName name) throws CommandException {
        return get(path(name) + "?deleted=" + (name.version() != VersionName.LATEST)).find()
                .map(RegisteredVersion::from);
    }

    /** As {@link #find}, but a missing version is a failure. */
    public RegisteredVersion require(VersionName name) throws CommandException {
        return find(name).orElseThrow(() -> name.version() == VersionName.LATEST ? noSubject(name.subject())
                : new CommandException(
                        "There is no " + name + "; 'tidemark schemas list' lists the versions"));
    }

    public static CommandException noSubject(String subject) {
        return new CommandException(
                "There is no subject '" + subject + "'; 'tidemark schemas list' lists them");
    }

    /**
     * Returns a version that has an id. Old registries leave its subject empty.
     *
     * @param subject selects the context, since each has its own ids
     */
    public Optional<RegisteredVersion> findById(int id, String subject) throws CommandException {
        return get("/schemas/ids/" + id + "?subject=" + encode(subject)).find()
                .map(json -> RegisteredVersion.from(json.withObject("").put("id", id)));
    }

    /** Returns a version that has a GUID. It goes by the id, because references are relative to a context. */
    Optional<RegisteredVersion> findByGuid(UUID guid) throws CommandException {
        JsonNode first = get("/schemas/guids/" + guid + "/ids").find().map(ids -> ids.get(0)).orElse(null);
        return first == null ? Optional.empty()
                : findById(first.path("id").asInt(), ":" + first.path("context").asText() + ":");
    }

    /** Returns the live version of a subject that has a schema. */
    public Optional<RegisteredVersion> lookUp(String subject, SchemaDefinition schema, boolean normalize)
            throws CommandException {
        return transport.send("POST", path(subject) + "?normalize=" + normalize, schema.toJson()).find()
                .map(RegisteredVersion::from);
    }

    /** Returns why a schema cannot be the next version of a subject; empty if it can. */
    public List<String> check(String subject, SchemaDefinition schema, boolean normalize)
            throws CommandException {
        JsonNode verdict = transport.send("POST",
                "/compatibility" + path(subject) + "/versions?verbose=true&normalize=" + normalize,
                schema.toJson())
                .require(json -> json.path("is_compatible").isBoolean());
        if (verdict.path("is_compatible").asBoolean())
            return List.of();
        return verdict.path("messages").isEmpty() ? List.of("The registry gives no reason.")
                : texts(verdict.path("messages"));
    }

    public RegisteredVersion register(String subject, SchemaDefinition schema, boolean normalize)
            throws CommandException {
        JsonNode added = transport
                .send("POST", path(subject) + "/versions?normalize=" + normalize, schema.toJson())
                .require(json -> json.has("id"));
        // Old registries answer with the id alone.
        return added.has("version") ? RegisteredVersion.from(added.withObject("").put("subject", subject))
                : lookUp(subject, schema, normalize).orElseThrow(() -> noSubject(subject));
    }

    /**
     * Adds a version with its id and number, to a subject in IMPORT mode.
     *
     * @param isVerbatim whether the registry is to store the schema without parsing it
     */
    public void importVersion(RegisteredVersion version, boolean isVerbatim) throws CommandException {
        JsonNode added = transport
                .send("POST", path(version.subject()) + "/versions" + (isVerbatim ? "?verbatim=true" : ""),
                        version.definition().toJson()
                                .put("id", version.id()).put("version", version.version())
                                .put("guid", version.guid()))
                .require();
        if (added.path("id").asInt(-1) != version.id()
                || added.path("version").asInt(version.version()) != version.version())
            throw new CommandException(
                    "The registry did not keep the id and the number of " + version.name());
    }

    public void delete(VersionName name, boolean isPermanent) throws CommandException {
        transport.send("DELETE", path(name) + "?permanent=" + isPermanent, null).require();
    }

    /** Returns the numbers of the deleted versions. */
    public List<Integer> deleteSubject(String subject, boolean isPermanent) throws CommandException {
        return numbers(transport.send("DELETE", path(subject) + "?permanent=" + isPermanent, null).require());
    }

    RegistryResponse get(String path) throws CommandException {
        return transport.send("GET", path, null);
    }

    private static String path(VersionName name) throws CommandException {
        return path(name.subject()) + "/versions/" + name.version();
    }

    private static String path(String subject) throws CommandException {
        if (subject.isEmpty())
            throw new CommandException("The name of a subject must not be empty");
        return "/subjects/" + encode(subject);
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    private static List<Integer> numbers(JsonNode array) {
        return array.valueStream().map(JsonNode::asInt).sorted().toList();
    }

    @Override
    public void close() {
        transport.close();
    }

    /** One pass through {@code GET /schemas}. A page may be short before the end, so only an empty one ends it. */
    private static final class VersionPages {

        private static final int PAGE_VERSIONS = 1_000;

        private final RegistryClient registry;
        private final boolean withDeleted;
        private final Set<VersionName> seen = new HashSet<>();
        private final Map<String, Set<Integer>> liveVersions = new HashMap<>();

        VersionPages(RegistryClient registry, VersionListing listing) {
            this.registry = registry;
            withDeleted = listing == VersionListing.ALL;
        }

        void forEach(String prefix, Consumer<RegisteredVersion> action) throws CommandException {
            int offset = 0;
            for (JsonNode page = page(prefix, offset); !page.isEmpty(); page = page(prefix, offset)) {
                for (JsonNode each : page) {
                    RegisteredVersion version = read((ObjectNode) each);
                    // A new version moves the later ones, so the next page repeats one.
                    if (seen.add(version.name()))
                        action.accept(version);
                }
                offset += page.size();
                if (offset - seen.size() > PAGE_VERSIONS)
                    throw new CommandException(
                            "The registry keeps listing the same versions; try again when it changes less");
            }
        }

        private JsonNode page(String prefix, int offset) throws CommandException {
            RegistryResponse response = registry
                    .get("/schemas?subjectPrefix=" + RegistryClient.encode(prefix)
                            + (withDeleted ? "&deleted=true" : "&latestOnly=true")
                            + "&offset=" + offset + "&limit=" + PAGE_VERSIONS);
            // Copies are made from the complete listing.
            return (withDeleted ? response.upToDate() : response).require(
                    json -> json.isArray() && json.valueStream().allMatch(RegisteredVersion::isComplete));
        }

        /** Old registries do not mark the versions that are soft-deleted. */
        private RegisteredVersion read(ObjectNode json) throws CommandException {
            if (withDeleted && !json.has("deleted"))
                json.put("deleted",
                        !liveVersions(json.path("subject").asText()).contains(json.path("version").asInt()));
            return RegisteredVersion.from(json);
        }

        private Set<Integer> liveVersions(String subject) throws CommandException {
            Set<Integer> live = liveVersions.get(subject);
            if (live == null) {
                live = Set.copyOf(registry.versions(subject, false));
                liveVersions.put(subject, live);
            }
            return live;
        }
    }
}
