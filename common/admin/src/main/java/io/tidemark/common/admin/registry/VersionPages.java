package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** One pass through {@code GET /schemas}. A page may be short before the end, so only an empty one ends it. */
final class VersionPages {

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
