package io.tidemark.cli.kafka.configs;

import io.tidemark.cli.configs.ConfigChange;
import io.tidemark.cli.kafka.configs.EntityOptions.SelectedEntity;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.admin.configs.SettingsEffect;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The settings of topics, brokers, loggers, groups and subscriptions to client metrics. */
record KafkaResourceConfigs(ClusterClient clusterClient, EntityType type, ConfigResource.Type resourceType) {
    /** The number of names in a message about one that does not exist. */
    private static final int MAX_NAMES = 10;

    /**
     * Prints settings in the format of Kafka's tool.
     *
     * @param all whether to show defaults and the broker's file as well
     */
    void describe(SelectedEntity entity, boolean all, PrintWriter out) throws CommandException {
        if (entity.name() != null)
            requireExisting(entity.name());
        List<ConfigResource> resources = (entity.name() == null ? names() : List.of(entity.name())).stream()
                .map(name -> new ConfigResource(resourceType, name)).toList();
        Map<ConfigResource, Config> configs = clusterClient
                .awaitUnless(UnknownTopicOrPartitionException.class, clusterClient.admin()
                        .describeConfigs(resources, new DescribeConfigsOptions().includeSynonyms(true)).all())
                .orElseThrow(() -> new CommandException(
                        entity.name() == null ? "A topic was deleted meanwhile; try again"
                                : "There is no topic '" + entity.name() + "'"));
        for (ConfigResource resource : resources) {
            out.println(heading(resource, all));
            Objects.requireNonNull(configs.get(resource)).entries().stream()
                    .filter(entry -> all || isOwn(resource, entry))
                    .sorted(Comparator.comparing(ConfigEntry::name))
                    .forEach(entry -> out.println(line(entry)));
        }
    }

    /**
     * Fails for a topic or broker that does not exist: Kafka's client would wait for an unknown broker until its
     * timeout. Groups and subscriptions may have settings before they exist, and controllers list no topics.
     */
    private void requireExisting(String name) throws CommandException {
        if (type == EntityType.GROUPS || type == EntityType.CLIENT_METRICS
                || name.equals(SelectedEntity.DEFAULT)
                || (type == EntityType.TOPICS && clusterClient.usesControllers()))
            return;
        Collection<String> names = names();
        if (type == EntityType.TOPICS && !names.contains(name))
            throw MissingTopic.lookUp(clusterClient, name).failure("'kafka-topics.sh --list' lists them");
        if (!names.contains(name))
            throw new CommandException("There is no %s '%s'; there are: %s".formatted(type.singular(), name,
                    names.stream().filter(each -> !each.isEmpty()).limit(MAX_NAMES)
                            .collect(Collectors.joining(", "))));
    }

    /** The names of all entities of the type; for brokers, their common defaults as well. */
    private Collection<String> names() throws CommandException {
        return switch (type) {
            case TOPICS -> clusterClient.topicNames(true).stream().sorted().toList();
            case BROKERS -> Stream.concat(brokers(), Stream.of(SelectedEntity.DEFAULT)).toList();
            case BROKER_LOGGERS -> brokers().toList();
            default -> clusterClient.await(clusterClient.admin()
                    .listConfigResources(Set.of(resourceType), new ListConfigResourcesOptions()).all())
                    .stream().map(ConfigResource::name).sorted().toList();
        };
    }

    private Stream<String> brokers() throws CommandException {
        return clusterClient.brokers().stream().map(Node::id).sorted().map(String::valueOf);
    }

    private String heading(ConfigResource resource, boolean all) {
        if (resource.isDefault())
            return "Default configs for " + type.word() + " in the cluster are:";
        return "%s configs for %s %s are:".formatted(all ? "All" : "Dynamic", type.singular(),
                ConsoleText.sanitize(resource.name()));
    }

    /** Whether a value was set for this very entity. */
    private boolean isOwn(ConfigResource resource, ConfigEntry entry) {
        return type == EntityType.BROKER_LOGGERS || entry.source() == ConfigChange.ownSource(resource);
    }

    private static String line(ConfigEntry entry) {
        String synonyms = entry.synonyms().stream()
                .map(each -> each.source() + ":" + each.name() + "=" + each.value())
                .collect(Collectors.joining(", "));
        return ConsoleText
                .sanitize("  " + entry.name() + "=" + entry.value() + " sensitive=" + entry.isSensitive()
                        + " synonyms={" + synonyms + "}");
    }

    /**
     * Changes the settings of one entity, and says first what that deletes.
     *
     * @param mayLose whether it goes on then, as scripts that were written for Kafka's tool expect
     */
    void alter(String name, ConfigChanges changes, boolean mayLose, PrintWriter err) throws CommandException {
        // Controllers list only themselves, but change the settings of brokers too.
        if (type != EntityType.BROKERS || !clusterClient.usesControllers())
            requireExisting(name);
        ConfigResource resource = new ConfigResource(resourceType, name);
        SettingsEffect effect = SettingsEffect.of(clusterClient, resource, changes.set(), changes.deleted(),
                SystemClock.INSTANCE.wallMs());
        if (effect.losesData()) {
            clusterClient.alterConfigs(resource, changes.set(), changes.deleted(), true);
            if (!mayLose)
                throw new CommandException(
                        "Nothing was changed: " + effect.summary() + "; add --force to confirm");
            err.println(effect.summary() + ".");
        }
        clusterClient.alterConfigs(resource, changes.set(), changes.deleted(), false);
    }
}
