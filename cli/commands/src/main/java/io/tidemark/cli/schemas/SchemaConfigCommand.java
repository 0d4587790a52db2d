package io.tidemark.cli.schemas;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.admin.text.Table;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and changes the settings of a subject or a context. */
@Command(name = "config", description = "Shows or sets the compatibility, the mode and the normalization of a subject, of a context (:.name:), "
        + "or without a name those of the default context.", footer = {"", "Examples:",
            "  tidemark schemas config",
            "  tidemark schemas config orders-value --compatibility full_transitive"})
final class SchemaConfigCommand extends RegistryCommand {

    enum LevelChoice {
        NONE, BACKWARD, BACKWARD_TRANSITIVE, FORWARD, FORWARD_TRANSITIVE, FULL, FULL_TRANSITIVE
    }

    enum ModeChoice {
        READWRITE, READONLY, READONLY_OVERRIDE, IMPORT
    }

    private record SchemaSettingJson(String name, RawJson value, boolean inherited) {}

    private record SchemaSettingChangeJson(String name, RawJson before, @Nullable RawJson after) {}

    @Parameters(paramLabel = "SUBJECT", arity = "0..1")
    private @Nullable String subject;

    @Option(names = "--compatibility", paramLabel = "LEVEL", description = "backward, forward or full, each also with _transitive, or none.")
    private @Nullable LevelChoice level;

    @Option(names = "--mode", paramLabel = "MODE", description = "readwrite, readonly, readonly_override or import.")
    private @Nullable ModeChoice mode;

    @Option(names = "--normalize", arity = "1", paramLabel = "true|false", description = "Whether new schemas are normalized.")
    private @Nullable Boolean normalize;

    @Option(names = "--reset", description = "Remove all of its own settings, so that it inherits them.")
    private boolean reset;

    @Option(names = "--force", description = "Enter the mode import although there are versions.")
    private boolean force;

    @Option(names = "--dry-run", description = "Only show what would change.")
    private boolean isDryRun;

    @Option(names = "--json", description = "One JSON object per setting: name, value, inherited; for a change name, before, after.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        ObjectNode update = RestJson.object().put(SettingsClient.COMPATIBILITY, Objects.toString(level, null))
                .put(SettingsClient.MODE, Objects.toString(mode, null))
                .put(SettingsClient.NORMALIZE, normalize).removeNulls();
        if (reset && !update.isEmpty())
            throw usageError("--reset cannot be used with new settings");
        if ("".equals(subject))
            throw usageError("The subject is empty; leave it out for the default context");
        String scope = subject == null ? "" : subject;
        if (!scope.equals(VersionName.contextOf(scope)) && registry.versions(scope, false).isEmpty())
            err().println(ConsoleText.sanitize("'" + scope + "' has no versions"));
        if (reset || !update.isEmpty())
            change(registry.settings(), scope, update);
        else
            show(registry.settings(), scope);
        return 0;
    }

    private void show(SettingsClient settings, String scope) throws CommandException {
        ObjectNode own = settings.own(scope);
        List<SchemaSettingJson> shown = settings.effective(scope).propertyStream()
                .map(each -> new SchemaSettingJson(each.getKey(),
                        new RawJson(each.getValue().toString()), !scope.isEmpty() && !own.has(each.getKey())))
                .toList();
        if (json) {
            shown.forEach(new JsonLines(out())::write);
            return;
        }
        Table table = new Table("SETTING", "VALUE", "SOURCE");
        shown.forEach(
                each -> table.row(each.name(), cell(each.value()), each.inherited() ? "inherited" : null));
        table.print(out(), "");
    }

    private void change(SettingsClient settings, String scope, ObjectNode update) throws CommandException {
        ObjectNode before = reset ? settings.own(scope) : settings.effective(scope);
        List<SchemaSettingChangeJson> changes = (reset ? before : update).propertyStream()
                .map(each -> new SchemaSettingChangeJson(each.getKey(),
                        new RawJson(before.path(each.getKey()).toString()),
                        reset ? null : new RawJson(each.getValue().toString())))
                .toList();
        if (!isDryRun && reset) {
            settings.removeMode(scope);
            settings.removeConfig(scope);
        } else if (!isDryRun) {
            settings.update(scope, update, force);
        }
        if (json)
            changes.forEach(new JsonLines(out())::write);
        else
            print(SettingsClient.describe(scope), changes);
    }

    private void print(String scope, List<SchemaSettingChangeJson> changes) {
        println(changes.isEmpty() ? scope + " has no settings of its own"
                : (isDryRun ? "This would change " : "Changed ") + scope + ":");
        Table table = new Table("SETTING", "BEFORE", "AFTER");
        changes.forEach(each -> table.row(each.name(), cell(each.before()), cell(each.after())));
        table.print(out(), "  ");
    }

    private static String cell(@Nullable RawJson value) {
        return value == null ? "inherited" : value.text().replaceAll("^\"|\"$", "");
    }
}
