package io.tidemark.cli.kafka.configs;

import io.tidemark.cli.kafka.OptionRules;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * The options that select entities, in two forms: {@code --entity-type} with {@code --entity-name} or
 * {@code --entity-default}, where the first name belongs to the first type; or an option for each type, such as
 * {@code --topic}.
 */
final class EntityOptions {
    private static final String NAME = "--entity-name";
    private static final String DEFAULT = "--entity-default";

    @Option(names = "--entity-type", paramLabel = "TYPE", description = "topics, brokers, broker-loggers, groups, client-metrics, users, clients or ips; users "
            + "and clients can be combined.")
    private List<String> types = List.of();

    @Option(names = NAME, paramLabel = "NAME", description = "The name of the entity; without it, --describe shows all.")
    private List<String> names = List.of();

    @Option(names = DEFAULT, description = "What applies to brokers, users, clients or ips without settings of their own.")
    private boolean[] defaults = {};

    @Option(names = "--topic", paramLabel = "NAME", description = "This topic; short for --entity-type topics --entity-name NAME.")
    private @Nullable String topic;

    @Option(names = "--broker", paramLabel = "ID", description = "This broker.")
    private @Nullable String broker;

    @Option(names = "--broker-logger", paramLabel = "ID", description = "The log levels of this broker.")
    private @Nullable String brokerLogger;

    @Option(names = "--group", paramLabel = "NAME", description = "This group.")
    private @Nullable String group;

    @Option(names = "--client-metrics", paramLabel = "NAME", description = "This subscription to the metrics of clients.")
    private @Nullable String clientMetrics;

    @Option(names = "--user", paramLabel = "NAME", description = "This user.")
    private @Nullable String user;

    @Option(names = {"--client", "--client-id"}, paramLabel = "ID", description = "This client.")
    private @Nullable String client;

    @Option(names = "--ip", paramLabel = "ADDRESS", description = "This address of clients.")
    private @Nullable String ip;

    @Option(names = "--broker-defaults", description = "All brokers without settings of their own.")
    private boolean brokerDefaults;

    @Option(names = "--user-defaults", description = "All users without quotas of their own.")
    private boolean userDefaults;

    @Option(names = "--client-defaults", description = "All clients without quotas of their own.")
    private boolean clientDefaults;

    @Option(names = "--ip-defaults", description = "All addresses without quotas of their own.")
    private boolean ipDefaults;

    /** Returns the selected entities: one, or a user and a client. */
    List<SelectedEntity> selected(CommandSpec spec) {
        OptionRules rules = new OptionRules(spec);
        List<SelectedEntity> selected = ofShortOptions();
        if (!selected.isEmpty() && (!types.isEmpty() || !names.isEmpty() || defaults.length > 0))
            throw rules.usageError(
                    "--entity-type, --entity-name and --entity-default cannot be combined with options"
                            + " such as --topic; use one form for all");
        if (selected.isEmpty())
            selected = ofTypes(rules, spec);
        List<EntityType> selectedTypes = selected.stream().map(SelectedEntity::type).toList();
        if (selected.size() > 1 && !selectedTypes.equals(List.of(EntityType.USERS, EntityType.CLIENTS)))
            throw rules.usageError("Only a user and a client can be combined; use one entity type");
        return selected;
    }

    private List<SelectedEntity> ofShortOptions() {
        List<SelectedEntity> selected = new ArrayList<>();
        add(selected, EntityType.TOPICS, topic, false);
        add(selected, EntityType.BROKERS, broker, brokerDefaults);
        add(selected, EntityType.BROKER_LOGGERS, brokerLogger, false);
        add(selected, EntityType.GROUPS, group, false);
        add(selected, EntityType.CLIENT_METRICS, clientMetrics, false);
        add(selected, EntityType.USERS, user, userDefaults);
        add(selected, EntityType.CLIENTS, client, clientDefaults);
        add(selected, EntityType.IPS, ip, ipDefaults);
        return selected;
    }

    private static void add(List<SelectedEntity> selected, EntityType type, @Nullable String name,
            boolean isDefault) {
        if (name != null)
            selected.add(new SelectedEntity(type, name));
        if (isDefault)
            selected.add(new SelectedEntity(type, SelectedEntity.DEFAULT));
    }

    private List<SelectedEntity> ofTypes(OptionRules rules, CommandSpec spec) {
        if (types.isEmpty())
            throw rules.usageError(
                    "One of the options that select an entity is required, such as --entity-type or"
                            + " --topic");
        Iterator<String> selectedNames = namesInOrder(spec).iterator();
        List<SelectedEntity> selected = new ArrayList<>();
        for (String word : types) {
            EntityType type = EntityType.find(word).orElseThrow(() -> rules.usageError(
                    "'" + word + "' is not an entity type; there are " + EntityType.words()));
            selected.add(new SelectedEntity(type, selectedNames.hasNext() ? selectedNames.next() : null));
        }
        if (selectedNames.hasNext())
            throw rules
                    .usageError("There are more names than types; each --entity-name needs an --entity-type");
        selected.sort((first, second) -> first.type().compareTo(second.type()));
        return selected;
    }

    /** The names and defaults in the order of the command line. */
    private List<String> namesInOrder(CommandSpec spec) {
        Iterator<String> next = names.iterator();
        return spec.commandLine().getParseResult().matchedOptions().stream().map(OptionSpec::longestName)
                .filter(option -> option.equals(NAME) || option.equals(DEFAULT))
                .map(option -> option.equals(NAME) ? next.next() : SelectedEntity.DEFAULT).toList();
    }

    /**
     * An entity that the command line selects.
     *
     * @param name its name; {@link #DEFAULT} for the settings of all entities without their own ones; null for each of the
     *     type
     */
    record SelectedEntity(EntityType type, @Nullable String name) {
        static final String DEFAULT = "";

        boolean isDefault() {
            return DEFAULT.equals(name);
        }
    }
}
