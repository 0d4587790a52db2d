package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Status;
import io.tidemark.common.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * Names the settings that should be equal on all brokers and are not. That is a notice, since a rolling restart that
 * changes a setting waits for a healthy cluster after each node.
 */
final class SettingFindings {
    /** The most settings whose values are shown; of the others, only the names are. */
    private static final int MAX_SHOWN = 5;
    private static final int MAX_NAMED = 30;
    private static final int MAX_VALUE_CHARS = 60;

    private SettingFindings() {}

    static List<HealthFinding> of(List<ObservedNode> nodes) {
        List<String> differing = nodes.stream().flatMap(each -> each.settings().values().stream())
                // Defaults differ between releases, and with the keys that they are derived from.
                .filter(each -> !each.isDefault() && hasEffect(each.name())).map(ConfigEntry::name).distinct()
                .sorted()
                .filter(name -> brokersByValue(name, nodes).size() > 1).toList();
        if (differing.isEmpty())
            return List.of();
        String names = differing.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (differing.size() > MAX_NAMED ? " and " + (differing.size() - MAX_NAMED) + " more" : "");
        return List.of(new HealthFinding("settingsDiffer", Severity.NOTICE, Subject.CLUSTER, null,
                "The brokers differ in settings that should be equal: " + names + ".",
                differing.stream().limit(MAX_SHOWN).map(name -> describe(name, nodes))
                        .collect(Collectors.joining(" ")),
                "Unless a rolling restart is changing them, make the nodes' files agree, and restart those that you"
                        + " change; 'tidemark configs describe --broker ID' shows where a value comes from."));
    }

    private static boolean hasEffect(String name) {
        return NodeKeys.find(name).filter(key -> key.status() == Status.NO_EFFECT).isEmpty();
    }

    private static String describe(String name, List<ObservedNode> nodes) {
        return brokersByValue(name, nodes).entrySet().stream().limit(PartitionNames.MAX_EXAMPLES)
                .map(each -> Printable.of(each.getKey(), MAX_VALUE_CHARS) + " on "
                        + Wording.named("broker", each.getValue()))
                .collect(Collectors.joining(", ", name + " is ", "."));
    }

    /** Leaves out the brokers that were not read, or whose release lacks the key. */
    private static Map<String, List<Integer>> brokersByValue(String name, List<ObservedNode> nodes) {
        Map<String, List<Integer>> brokers = new LinkedHashMap<>();
        for (ObservedNode node : nodes) {
            ConfigEntry entry = node.settings().get(name);
            if (entry != null)
                brokers.computeIfAbsent(value(entry), _ -> new ArrayList<>()).add(node.id());
        }
        return brokers;
    }

    /** Of a secret, brokers tell only whether it is set. */
    private static String value(ConfigEntry entry) {
        if (entry.isSensitive() && !entry.isDefault())
            return "set";
        return entry.value() == null || entry.value().isEmpty() ? "not set" : entry.value();
    }
}
