package io.tidemark.common.admin.declared;

import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredQuota;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSetting;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSubject;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredUser;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredVersion;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SchemaDefinition;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/** Formats a state as YAML that {@link StateReader} reads. It writes no source of a password. */
public final class StateWriter {
    /** A number that every YAML parser reads without changing it. */
    private static final Pattern SAFE_NUMBER = Pattern.compile("0|-?[1-9]\\d{0,14}");

    /** Line breaks that survive only as escapes. */
    private static final Pattern RARE_BREAK = Pattern.compile("[\\x85\\p{Zl}\\p{Zp}]");

    private static final class EscapingRepresenter extends Representer {
        EscapingRepresenter(DumperOptions options) {
            super(options);
        }

        @Override
        protected Node representScalar(Tag tag, String value, @Nullable ScalarStyle style) {
            return super.representScalar(tag, value,
                    RARE_BREAK.matcher(value).find() ? ScalarStyle.DOUBLE_QUOTED : style);
        }
    }

    private StateWriter() {}

    /** Writes the cluster, the scope and some sections, also those that are empty. */
    public static void write(DeclaredState state, Set<Section> sections, Writer out) {
        state.clusters().stream().findFirst().ifPresent(each -> dump("cluster",
                each.ids().size() == 1 ? each.ids().getFirst() : each.ids(), FlowStyle.BLOCK, out));
        if (!state.scope().isEmpty())
            dump("scope", scope(state.scope()), FlowStyle.AUTO, out);
        for (Section section : new TreeSet<>(sections)) {
            // With a line for each setting, a review shows which one has changed.
            boolean hasShortLists = section == Section.USERS || section == Section.ACLS;
            dump(section.key(), entries(state, section), hasShortLists ? FlowStyle.AUTO : FlowStyle.BLOCK,
                    out);
        }
    }

    private static List<Map<String, Object>> entries(DeclaredState state, Section section) {
        return switch (section) {
            case TOPICS -> state.topics().stream().map(StateWriter::topic).toList();
            case USERS -> state.users().stream().map(StateWriter::user).toList();
            case ACLS -> AclEntries.write(state.acls().keySet());
            case QUOTAS -> state.quotas().stream().map(StateWriter::quota).toList();
            case GROUPS -> state.groups().stream()
                    .map(each -> withConfig(entry("name", each.name()), each.config())).toList();
            case SCHEMAS -> state.subjects().stream().map(StateWriter::subject).toList();
        };
    }

    private static void dump(String key, Object value, FlowStyle style, Writer out) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(style);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        options.setSplitLines(false);
        options.setDereferenceAliases(true);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        new Yaml(new EscapingRepresenter(options), options).dump(Map.of(key, value), out);
    }

    private static Map<String, Object> entry(String key, Object value) {
        return new LinkedHashMap<>(Map.of(key, value));
    }

    private static Map<String, Object> scope(DeclaredScope scope) {
        Map<String, Object> entry = new LinkedHashMap<>();
        Stream.of(NameKind.values()).filter(scope::hasAny)
                .forEach(each -> entry.put(each.key(), scope.patterns(each)));
        return entry;
    }

    private static Map<String, Object> topic(DeclaredTopic topic) {
        Map<String, Object> entry = entry("name", topic.name());
        topic.partitions().ifPresent(each -> entry.put("partitions", each));
        topic.replicas().ifPresent(each -> entry.put("replicas", each));
        return withConfig(entry, topic.config());
    }

    private static Map<String, Object> withConfig(Map<String, Object> entry,
            Map<String, DeclaredSetting> config) {
        Map<String, Object> values = new TreeMap<>();
        config.forEach((key, setting) -> values.put(key, scalar(setting.value())));
        if (!values.isEmpty())
            entry.put("config", values);
        return entry;
    }

    /** Returns a value in the type that needs no quotes. */
    private static Object scalar(String text) {
        if (text.equals("true") || text.equals("false"))
            return Boolean.valueOf(text);
        return SAFE_NUMBER.matcher(text).matches() ? Long.valueOf(text) : text;
    }

    private static Map<String, Object> user(DeclaredUser user) {
        Map<String, Object> entry = entry("name", user.name());
        entry.put("mechanisms",
                user.mechanisms().stream().sorted().map(ScramMechanism::mechanismName).toList());
        return entry;
    }

    private static Map<String, Object> quota(DeclaredQuota quota) {
        Map<String, Object> entry = new LinkedHashMap<>();
        Map<String, String> names = quota.entity().entries();
        StateReader.QUOTA_KEYS.forEach((type, key) -> {
            String name = names.get(type);
            if (name != null)
                entry.put(key, name);
            else if (names.containsKey(type))
                entry.put(key + StateReader.DEFAULTS, true);
        });
        Map<String, Object> limits = new TreeMap<>();
        quota.limits().forEach((key, value) -> limits.put(key,
                scalar(BigDecimal.valueOf(value).stripTrailingZeros().toPlainString())));
        entry.put("limits", limits);
        return entry;
    }

    private static Map<String, Object> subject(DeclaredSubject subject) {
        Map<String, Object> entry = entry("subject", subject.name());
        subject.compatibility().ifPresent(each -> entry.put("compatibility", each));
        List<Map<String, Object>> versions = subject.versions().stream().map(StateWriter::version).toList();
        entry.putAll(versions.getLast());
        if (versions.size() > 1)
            entry.put("earlier", versions.subList(0, versions.size() - 1));
        return entry;
    }

    private static Map<String, Object> version(DeclaredVersion version) {
        SchemaDefinition definition = version.definition();
        Map<String, Object> entry = entry("type", definition.schemaType().toLowerCase(Locale.ROOT));
        if (!version.references().isEmpty())
            entry.put("references", version.references());
        if (definition.metadata() != null)
            entry.put("metadata", definition.metadata().text());
        if (definition.ruleSet() != null)
            entry.put("ruleSet", definition.ruleSet().text());
        entry.put("schema", RestJson.indent(definition.schema()));
        return entry;
    }
}
