package io.tidemark.broker.console.cluster;

import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.configs.SettingText;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** The settings of a broker, those that differ from the defaults first. The broker leaves out the values of secrets. */
public record BrokerConfigList(int broker, Paged<ConfigEntry> entries) implements View {
    static BrokerConfigList read(Visit visit) throws CommandException {
        int broker = visit.number("broker", 0, Integer.MAX_VALUE).map(Long::intValue)
                .orElse(visit.node().id());
        // Kafka's client would wait for it until its timeout.
        if (visit.cluster().brokers().stream().noneMatch(each -> each.id() == broker))
            throw new CommandException("Broker " + broker + " does not run, so its settings are unknown");
        Config config = visit.cluster().await(visit.cluster().admin()
                .describeConfigs(
                        List.of(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker))))
                .all()).values().iterator().next();
        return new BrokerConfigList(broker,
                Paged.of(visit, Paged.filter(visit, config.entries(), SettingText::searched)
                        .stream().sorted(Comparator.comparing(ConfigEntry::isDefault)).toList()));
    }

    /** Returns where a value that is not the default comes from. */
    public static String source(ConfigEntry entry) {
        return switch (entry.source()) {
            case DYNAMIC_BROKER_CONFIG -> "Set for this broker";
            case DYNAMIC_DEFAULT_BROKER_CONFIG -> "Set for all brokers";
            default -> "File";
        };
    }
}
