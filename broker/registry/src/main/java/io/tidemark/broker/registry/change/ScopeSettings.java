package io.tidemark.broker.registry.change;

import io.tidemark.broker.registry.state.RegistryChange.Decided;
import io.tidemark.broker.registry.state.RegistryError;
import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.RegistryMode;
import io.tidemark.broker.registry.state.RegistryRecord;
import io.tidemark.broker.registry.state.SubjectConfig;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import java.util.List;

/** Changes the config and the mode of a subject, which need not exist yet, or of a context. */
public final class ScopeSettings {

    private static final int MAX_CONFIG_CHARS = 80_000;

    private ScopeSettings() {}

    /** Sets some fields of a config, and keeps the others. */
    public static Decided<SubjectConfig> updateConfig(RegistryImage image, SubjectName scope,
            SubjectConfig update) {
        scope.requireValid();
        image.requireWritable(scope);
        SubjectConfig before = image.configs().getOrDefault(scope, SubjectConfig.EMPTY);
        SubjectConfig after = update.orElse(before);
        if (after.fields().values().stream().mapToInt(String::length).sum() > MAX_CONFIG_CHARS)
            throw RegistryError.TOO_LARGE
                    .exception("A config may have at most " + MAX_CONFIG_CHARS + " characters.");
        return new Decided<>(
                after.equals(before) ? List.of() : List.of(new RegistryRecord.PutConfig(scope, after)),
                update);
    }

    /** Returns the previous config. */
    public static Decided<SubjectConfig> deleteConfig(RegistryImage image, SubjectName scope) {
        image.requireWritable(scope);
        SubjectConfig before = image.configs().get(scope);
        if (before != null)
            return new Decided<>(List.of(new RegistryRecord.PutConfig(scope, null)), before);
        requireDefault(scope, "config");
        return new Decided<>(List.of(), image.config(scope));
    }

    /** Sets a mode. A scope that has versions enters {@link RegistryMode#IMPORT} only by force. */
    public static Decided<RegistryMode> setMode(RegistryImage image, SubjectName scope, RegistryMode mode,
            boolean force) {
        scope.requireValid();
        if (mode == RegistryMode.IMPORT && !force && image.mode(scope) != mode && hasVersions(image, scope))
            throw RegistryError.NOT_PERMITTED
                    .exception(
                            "The " + scope.describe() + " has versions. Set force=true to import into it.");
        return new Decided<>(
                image.modes().get(scope) == mode ? List.of()
                        : List.of(new RegistryRecord.PutMode(scope, mode)),
                mode);
    }

    private static boolean hasVersions(RegistryImage image, SubjectName scope) {
        return scope.equals(SubjectName.GLOBAL) ? image.versions().size() > 0
                : image.versions().inScope(scope).anyMatch(SubjectVersion::isLive);
    }

    /** Returns the previous mode. */
    public static Decided<RegistryMode> deleteMode(RegistryImage image, SubjectName scope) {
        RegistryMode before = image.modes().get(scope);
        if (before != null)
            return new Decided<>(List.of(new RegistryRecord.PutMode(scope, null)), before);
        requireDefault(scope, "mode");
        return new Decided<>(List.of(), image.mode(scope));
    }

    private static void requireDefault(SubjectName scope, String setting) {
        if (!scope.equals(SubjectName.DEFAULT))
            throw RegistryError.SUBJECT_NOT_FOUND
                    .exception("The " + scope.describe() + " has no " + setting + " of its own.");
    }
}
