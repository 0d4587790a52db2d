package io.tidemark.broker.console.topics;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.UnlistedTopicConfigs;
import io.tidemark.common.admin.configs.SettingText;
import io.tidemark.common.admin.configs.SettingsEffect;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;

/** Shows and changes the settings of a topic. */
public final class TopicConfigPages {
    public record TopicConfigList(String topic, List<ConfigEntry> entries, Href here) implements View {}

    /** With an effect that keeps less, the form is the preview of its value, and asks for a confirmation. */
    public record TopicConfigForm(String topic, ConfigEntry entry, String value, boolean inherits,
            SettingsEffect effect) implements View {
        /** Returns what a confirmation belongs to. The number of records is left out, since it grows all the time. */
        public String previewed() {
            return List.of(effect.transitions(), effect.losesData(), inherits ? "" : value).toString();
        }

        /** Returns the value that applies if the topic has none of its own. */
        public Optional<String> inherited() {
            return entry.synonyms().stream()
                    .filter(each -> each.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                    .findFirst().map(each -> each.name() + "=" + each.value());
        }
    }

    private TopicConfigPages() {}

    static void addTo(Routes routes) {
        routes.page("topic-configs", TopicConfigPages::list);
        routes.page("topic-config", visit -> new FullPage(MenuItem.TOPICS, "Change setting", form(visit)));
        routes.action("topic-config", TopicConfigPages::change);
    }

    public static boolean isOwn(ConfigEntry entry) {
        return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }

    private static PageResult list(Visit visit) throws CommandException {
        String topic = visit.require("name");
        return new FullPage(MenuItem.TOPICS, topic,
                new TopicConfigList(topic,
                        Paged.filter(visit, read(visit).entries(), SettingText::searched).stream()
                                .sorted(Comparator.comparing(each -> !isOwn(each))).toList(),
                        visit.here()));
    }

    private static TopicConfigForm form(Visit visit) throws CommandException {
        ConfigEntry entry = read(visit).get(visit.require("key"));
        if (entry == null)
            throw new CommandException("Topics have no setting '" + visit.text("key") + "'");
        return new TopicConfigForm(visit.require("name"), entry,
                Objects.requireNonNullElse(entry.value(), ""), false,
                SettingsEffect.NONE);
    }

    private static PageResult change(Visit visit) throws CommandException {
        ConfigEntry entry = form(visit).entry();
        boolean inherits = visit.flag("inherit");
        String value = inherits ? visit.text("value") : visit.require("value").strip();
        Map<String, String> set = inherits ? Map.of() : Map.of(entry.name(), value);
        List<String> unset = inherits ? List.of(entry.name()) : List.of();
        SettingsEffect effect = SettingsEffect.of(visit.cluster(), resource(visit), set, unset,
                visit.clock().wallMs());
        TopicConfigForm form = new TopicConfigForm(visit.require("name"), entry, value, inherits, effect);
        if (effect.keepsLess()) {
            if (!visit.text("previewed").equals(form.previewed())) {
                visit.cluster().alterConfigs(resource(visit), set, unset, true);
                return new FullPage(MenuItem.TOPICS, "Change setting", form);
            }
            visit.requireConfirmation(form.topic());
        }
        visit.cluster().alterConfigs(resource(visit), set, unset, false);
        return new SeeOther(Href.to("topic-configs").with("name", form.topic()),
                "Changed " + (effect.transitions().isEmpty() ? entry.name() : effect.summary()));
    }

    private static Config read(Visit visit) throws CommandException {
        Config listed = visit.cluster()
                .await(visit.cluster().admin().describeConfigs(List.of(resource(visit)),
                        new DescribeConfigsOptions().includeDocumentation(true).includeSynonyms(true)).all())
                .values()
                .iterator().next();
        return new Config(Stream.concat(listed.entries().stream(),
                UnlistedTopicConfigs.read(visit.cluster(), visit.require("name")).stream()
                        .filter(each -> listed.get(each.name()) == null))
                .toList());
    }

    private static ConfigResource resource(Visit visit) throws CommandException {
        return new ConfigResource(ConfigResource.Type.TOPIC, visit.require("name"));
    }
}
