package io.tidemark.cli.schemas.transfer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RegistryClient.VersionListing;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a registry.
 *
 * @param settings those of each scope that has any, as {@link SettingsClient#own} returns them
 */
record RegistryDump(Map<VersionName, RegisteredVersion> versions, Map<String, ObjectNode> settings) {

    /** The scope whose settings all contexts inherit. */
    static final String GLOBAL = ":.__GLOBAL:";

    /**
     * Reads a registry.
     *
     * @param moreScopes further scopes whose settings are read; other registries do not list those without versions
     */
    static RegistryDump read(RegistryClient registry, Set<String> moreScopes) throws CommandException {
        Map<VersionName, RegisteredVersion> versions = new LinkedHashMap<>();
        registry.forEachVersion(VersionListing.ALL, each -> versions.put(each.name(), each));
        RegistryDump dump = new RegistryDump(versions, new TreeMap<>());
        Set<String> scopes = new TreeSet<>(List.of("", GLOBAL));
        scopes.addAll(registry.contexts());
        scopes.addAll(dump.subjects());
        scopes.addAll(registry.configuredScopes());
        scopes.addAll(moreScopes);
        for (String scope : scopes)
            dump.settings.put(scope, registry.settings().own(scope));
        dump.removeInherited();
        return dump;
    }

    /** Registries report what the default context inherits as its own. */
    private void removeInherited() {
        ObjectNode inherited = SettingsClient.defaults().setAll(settingsOf(GLOBAL));
        settingsOf("").properties().removeIf(each -> each.getValue().equals(inherited.get(each.getKey())));
        settings.values().removeIf(ObjectNode::isEmpty);
    }

    Set<String> subjects() {
        return versions.keySet().stream().map(VersionName::subject).collect(Collectors.toSet());
    }

    /** Returns the scopes that have settings or versions, and their contexts. */
    Set<String> scopes() {
        return Stream.concat(subjects().stream(), settings.keySet().stream())
                .flatMap(each -> Stream.of(each, VersionName.contextOf(each))).collect(Collectors.toSet());
    }

    ObjectNode settingsOf(String scope) {
        return settings.getOrDefault(scope, RestJson.object());
    }

    Optional<RegisteredVersion> find(VersionName name) {
        return Optional.ofNullable(versions.get(name));
    }
}
