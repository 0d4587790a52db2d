package io.tidemark.cli.kafka.configs;

import io.tidemark.cli.OptionHints;
import io.tidemark.cli.Terminal;
import io.tidemark.cli.cluster.ConnectingCommand;
import io.tidemark.cli.kafka.ControllerOption;
import io.tidemark.cli.kafka.OptionRules;
import io.tidemark.cli.kafka.RemovedOptions;
import io.tidemark.cli.kafka.configs.EntityOptions.SelectedEntity;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.UserCredentials;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.PropertiesFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The tool {@code kafka-configs.sh}. */
@Command(name = "kafka-configs.sh", description = "Shows and changes the settings of topics, brokers and groups, the quotas of clients, and the SCRAM "
        + "credentials of users, with the options and the output of Kafka's tool.", footer = {"", "Examples:",
            "  kafka-configs.sh --describe --topic orders",
            "  kafka-configs.sh --alter --topic orders --add-config retention.ms=86400000"})
@SuppressWarnings("UnusedVariable") // OptionRules reads options without a value by their names.
public final class KafkaConfigs extends ConnectingCommand implements OptionHints {
    private static final String DESCRIBE = "--describe";
    private static final String ALTER = "--alter";
    private static final Map<String, Set<String>> ACTIONS_OF_OPTIONS = Map.of("--all", Set.of(DESCRIBE),
            "--add-config", Set.of(ALTER), "--add-config-file", Set.of(ALTER), "--delete-config",
            Set.of(ALTER));

    @Mixin
    private EntityOptions entityOptions;

    @Option(names = DESCRIBE, description = "Show the configs.")
    private boolean describe;

    @Option(names = ALTER, description = "Change the configs.")
    private boolean alter;

    @Option(names = "--all", description = "Show defaults as well.")
    private boolean all;

    @Option(names = "--add-config", paramLabel = "KEY=VALUE,..", description = "Set these values; one with commas needs square brackets around it.")
    private @Nullable String addConfig;

    @Option(names = "--add-config-file", paramLabel = "FILE", description = "Set the values of a properties file.")
    private @Nullable Path addConfigFile;

    @Option(names = "--delete-config", paramLabel = "KEY", split = ",", description = "Set these back to their defaults.")
    private List<String> deleteConfig = List.of();

    @Option(names = "--force", description = "Confirm a change that deletes records. Only a terminal needs it.")
    private boolean isForced;

    @Mixin
    private ControllerOption controllers;

    @Override
    public Map<String, String> optionHints() {
        return RemovedOptions.and(Map.of());
    }

    @Override
    public Integer call() throws CommandException {
        OptionRules rules = new OptionRules(spec);
        String action = rules.one(DESCRIBE, ALTER);
        rules.checkAction(action, ACTIONS_OF_OPTIONS);
        rules.exclude("--add-config", "--add-config-file");
        List<SelectedEntity> entities = entityOptions.selected(spec);
        if (action.equals(DESCRIBE)) {
            try (ClusterClient clusterClient = controllers.connect(options)) {
                describe(clusterClient, entities, out());
            }
            return 0;
        }
        ConfigChanges changes = changes();
        if (changes.isEmpty())
            throw rules.usageError("--alter needs --add-config, --add-config-file or --delete-config");
        if (entities.stream().anyMatch(each -> each.name() == null))
            throw rules.usageError("--alter needs the name of the entity, or --entity-default");
        try (ClusterClient clusterClient = controllers.connectForChange(options)) {
            alter(clusterClient, entities, changes);
        }
        out().println(confirmation(entities.getFirst()));
        return 0;
    }

    private ConfigChanges changes() throws CommandException {
        Map<String, String> set = Map.of();
        if (addConfig != null)
            set = ConfigChanges.parse(addConfig);
        if (addConfigFile != null)
            set = PropertiesFile.read(addConfigFile);
        return new ConfigChanges(set, deleteConfig);
    }

    private void describe(ClusterClient clusterClient, List<SelectedEntity> entities, PrintWriter out)
            throws CommandException {
        SelectedEntity first = entities.getFirst();
        ConfigResource.Type resourceType = first.type().resourceType();
        if (resourceType != null) {
            new KafkaResourceConfigs(clusterClient, first.type(), resourceType).describe(first, all, out);
            return;
        }
        new ClientQuotas(clusterClient).describe(entities, out);
        if (first.type() == EntityType.USERS && entities.size() == 1 && !first.isDefault())
            new ScramCredentials(new UserCredentials(clusterClient)).describe(first.name(), out);
    }

    private void alter(ClusterClient clusterClient, List<SelectedEntity> entities,
            ConfigChanges changes)
            throws CommandException {
        SelectedEntity first = entities.getFirst();
        String name = Objects.requireNonNull(first.name());
        ConfigResource.Type resourceType = first.type().resourceType();
        if (resourceType != null) {
            new KafkaResourceConfigs(clusterClient, first.type(), resourceType).alter(name, changes,
                    isForced || !Terminal.isIn(), err());
            return;
        }
        boolean isScram = changes.keys().stream().anyMatch(ScramCredentials::isMechanism);
        if (!isScram)
            warn(new ClientQuotas(clusterClient).alter(entities, changes));
        else if (!changes.keys().stream().allMatch(ScramCredentials::isMechanism))
            throw new CommandException(
                    "SCRAM credentials and quotas cannot change together; use one command for each");
        else if (first.type() != EntityType.USERS || entities.size() > 1 || first.isDefault())
            throw new CommandException(
                    "Only a single user has SCRAM credentials; select one with --user NAME");
        else
            new ScramCredentials(new UserCredentials(clusterClient)).alter(name, changes);
    }

    private static String confirmation(SelectedEntity entity) {
        return entity.isDefault()
                ? "Completed updating default config for " + entity.type().word() + " in the cluster."
                : "Completed updating config for " + entity.type().singular() + " " + entity.name() + ".";
    }
}
