package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import java.util.List;

/**
 * Reads and changes the settings of a scope: a subject, a context ({@code :.name:}), or the default context, whose name
 * is empty. Settings are one object, with the fields of a config and {@value #MODE}.
 */
public record SettingsClient(RegistryExchange transport) {

    public static final String COMPATIBILITY = "compatibility";
    public static final String NORMALIZE = "normalize";
    public static final String MODE = "mode";
    public static final String IMPORT = "IMPORT";

    /** The name of {@value #COMPATIBILITY} in a response. */
    private static final String LEVEL = "compatibilityLevel";

    public static ObjectNode defaults() {
        return RestJson.object().put(COMPATIBILITY, "BACKWARD").put(MODE, "READWRITE").put(NORMALIZE, false);
    }

    public static String describe(String scope) {
        return scope.isEmpty() ? "the default context" : "'" + scope + "'";
    }

    /** Returns what is set for the scope itself. For the default context, registries add what it inherits. */
    public ObjectNode own(String scope) throws CommandException {
        return read(scope, "");
    }

    /** Returns what applies to the scope. */
    public ObjectNode effective(String scope) throws CommandException {
        return defaults().setAll(read(scope, "?defaultToGlobal=true"));
    }

    private ObjectNode read(String scope, String query) throws CommandException {
        ObjectNode settings = RestJson.object();
        for (String route : List.of("/config", "/mode"))
            transport.send("GET", path(route, scope) + query, null).find().ifPresent(json -> json
                    .forEachEntry(
                            (key, value) -> settings.set(key.equals(LEVEL) ? COMPATIBILITY : key, value)));
        return settings.removeNulls();
    }

    /**
     * Sets some settings. A read-only mode forbids changes of the config, so it is set last, and any other mode first.
     *
     * @param force whether a scope that has versions may enter IMPORT mode
     */
    public void update(String scope, ObjectNode settings, boolean force) throws CommandException {
        ObjectNode config = settings.deepCopy().without(MODE);
        if (settings.has(MODE) && !isReadOnly(settings))
            setMode(scope, settings.path(MODE).asText(), force);
        if (!config.isEmpty())
            transport.send("PUT", path("/config", scope), config).require();
        if (isReadOnly(settings))
            setMode(scope, settings.path(MODE).asText(), force);
    }

    public static boolean isReadOnly(JsonNode settings) {
        return settings.path(MODE).asText().startsWith("READONLY");
    }

    public void setMode(String scope, String mode, boolean force) throws CommandException {
        transport.send("PUT", path("/mode", scope) + "?force=" + force, RestJson.object().put(MODE, mode))
                .require();
    }

    /** Lets a scope inherit its mode. */
    public void removeMode(String scope) throws CommandException {
        var _ = transport.send("DELETE", path("/mode", scope), null).find();
    }

    /** Lets a scope inherit all but its mode. */
    public void removeConfig(String scope) throws CommandException {
        var _ = transport.send("DELETE", path("/config", scope), null).find();
    }

    private static String path(String route, String scope) {
        return scope.isEmpty() ? route : route + "/" + RegistryClient.encode(scope);
    }
}
