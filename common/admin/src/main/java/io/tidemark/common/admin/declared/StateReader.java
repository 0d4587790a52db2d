package io.tidemark.common.admin.declared;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.QuotaEntities;
import io.tidemark.common.admin.access.QuotaValue;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.ClusterIds;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredGroup;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredQuota;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSetting;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredSubject;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredUser;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredVersion;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.declared.YamlValue.YamlFields;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SchemaFile;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.admin.text.TextFolder;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.schema.SchemaType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** Reads and checks the files of a declared state. It goes on after an error, to report all of them at once. */
public final class StateReader {
    /** The key in a file for each type of a quota's entity. */
    static final SequencedMap<String, String> QUOTA_KEYS = Collections
            .unmodifiableSequencedMap(new TreeMap<>(Map.of(ClientQuotaEntity.USER, "user",
                    ClientQuotaEntity.CLIENT_ID, "client", ClientQuotaEntity.IP, "ip")).reversed());

    /** Follows such a key to name the default of its type. */
    static final String DEFAULTS = "Defaults";

    private static final Pattern YAML_FILE = Pattern.compile("(?i).*\\.ya?ml");
    private static final Pattern PLAIN_NUMBER = Pattern.compile("\\d+(\\.\\d+)?([eE][-+]?\\d{1,2})?");
    private static final int MAX_ERRORS = 50;
    private static final int MAX_PARTITIONS = 1_000_000;

    private static final List<String> VERSION_KEYS = List.of("file", "schema", "type", "references",
            "metadata",
            "ruleSet");
    private static final List<String> COMPATIBILITIES = List.of("NONE", "BACKWARD", "BACKWARD_TRANSITIVE",
            "FORWARD", "FORWARD_TRANSITIVE", "FULL", "FULL_TRANSITIVE");

    private final List<ClusterIds> clusters = new ArrayList<>();
    private final Map<NameKind, List<String>> scope = new EnumMap<>(NameKind.class);
    private final List<DeclaredTopic> topics = new ArrayList<>();
    private final List<DeclaredUser> users = new ArrayList<>();
    private final Map<AclBinding, SourceLine> acls = new LinkedHashMap<>();
    private final List<DeclaredQuota> quotas = new ArrayList<>();
    private final List<DeclaredGroup> groups = new ArrayList<>();
    private final List<DeclaredSubject> subjects = new ArrayList<>();

    /** Where each resource is declared, by its description. */
    private final Map<String, SourceLine> declared = new HashMap<>();
    private final Set<String> errors = new LinkedHashSet<>();
    private boolean hasSection;

    /** Whether more than single entries is missing, such as the cluster that a file names. */
    private boolean isIncomplete;

    private StateReader() {}

    /**
     * Reads files, and the YAML files in and below folders.
     *
     * @param skipsBadEntries whether an error within one entry of a list only leaves that entry out
     * @param onError gets each error, with its file and line
     */
    public static DeclaredState read(List<Path> paths, boolean skipsBadEntries, Consumer<String> onError)
            throws CommandException {
        StateReader reader = new StateReader();
        List<Path> files = TextFolder.files(paths, YAML_FILE);
        for (Path file : files)
            reader.require(() -> YamlValue.documents(file).forEach(reader::document));
        reader.errors.forEach(onError);
        if (skipsBadEntries ? reader.isIncomplete : !reader.errors.isEmpty())
            throw new CommandException(
                    "The files have " + (reader.errors.size() == MAX_ERRORS ? "at least " : "")
                            + ConsoleText.count(reader.errors.size(), "error"));
        if (!reader.hasSection)
            throw new CommandException(
                    files.isEmpty() ? "There is no .yaml or .yml file in " + Wording.list(paths)
                            : "The files declare nothing; if that is intended, write 'topics: []'");
        return new DeclaredState(reader.clusters, new DeclaredScope(reader.scope), reader.topics,
                reader.users,
                reader.acls, reader.quotas, reader.groups, reader.subjects);
    }

    @FunctionalInterface
    private interface Reading {
        void run() throws CommandException;
    }

    /** Returns whether it has succeeded. */
    private boolean attempt(Reading reading) {
        try {
            reading.run();
            return true;
        } catch (CommandException e) {
            if (errors.size() < MAX_ERRORS)
                errors.add(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void require(Reading reading) {
        if (!attempt(reading))
            isIncomplete = true;
    }

    private void document(YamlValue document) {
        require(() -> {
            YamlFields fields = document.fields(Stream
                    .concat(Stream.of("cluster", "scope"), Stream.of(Section.values()).map(Section::key))
                    .toList());
            fields.optional("cluster", each -> new ClusterIds(each.oneOrMore(YamlValue::text), each.at()))
                    .ifPresent(clusters::add);
            if (fields.has("scope"))
                scope(fields.required("scope"));
            for (Section section : Section.values()) {
                hasSection |= fields.has(section.key());
                for (YamlValue entry : fields.optional(section.key(), YamlValue::items).orElse(List.of()))
                    attempt(() -> add(section, entry));
            }
        });
    }

    private void scope(YamlValue value) throws CommandException {
        YamlFields fields = value.fields(Stream.of(NameKind.values()).map(NameKind::key).toList());
        for (NameKind kind : NameKind.values())
            scope.computeIfAbsent(kind, _ -> new ArrayList<>()).addAll(fields.several(kind.key(), each -> {
                Optional<String> problem = DeclaredScope.problem(each.text());
                if (problem.isPresent())
                    throw each.at().error(problem.get());
                return each.text();
            }));
    }

    private void add(Section section, YamlValue entry) throws CommandException {
        switch (section) {
            case TOPICS -> topics.add(topic(entry));
            case USERS -> users.add(user(entry));
            // Roles overlap, so an ACL may be declared twice.
            case ACLS -> AclEntries.read(entry).forEach(each -> acls.putIfAbsent(each, entry.at()));
            case QUOTAS -> quotas.add(quota(entry));
            case GROUPS -> groups.add(group(entry));
            case SCHEMAS -> subjects.add(subject(entry));
        }
    }

    private void requireFirst(String resource, YamlValue entry) throws CommandException {
        SourceLine earlier = declared.putIfAbsent(resource, entry.at());
        if (earlier != null)
            throw entry.at().error(resource + " is already declared in " + earlier);
    }

    private DeclaredTopic topic(YamlValue entry) throws CommandException {
        YamlFields fields = entry.fields(List.of("name", "partitions", "replicas", "config"));
        String name = fields.required("name").text();
        if (!Topic.isValid(name))
            throw fields.required("name").error("must be at most 249 letters, digits, '.', '_' and '-'");
        requireFirst("the topic '" + name + "'", entry);
        return new DeclaredTopic(name, fields.optional("partitions", each -> each.count(MAX_PARTITIONS)),
                fields.optional("replicas", each -> each.count(Short.MAX_VALUE)), config(fields), entry.at());
    }

    private DeclaredGroup group(YamlValue entry) throws CommandException {
        YamlFields fields = entry.fields(List.of("name", "config"));
        String name = fields.required("name").text();
        requireFirst("the group '" + name + "'", entry);
        return new DeclaredGroup(name, config(fields), entry.at());
    }

    private static Map<String, DeclaredSetting> config(YamlFields fields) throws CommandException {
        return fields.mapping("config", (_, value) -> new DeclaredSetting(value.joined(), value.at()));
    }

    private DeclaredUser user(YamlValue entry) throws CommandException {
        YamlFields fields = entry.fields(List.of("name", "mechanisms", "passwordFile", "passwordEnv"));
        String name = fields.required("name").text();
        requireFirst("the user '" + name + "'", entry);
        fields.requireNotBoth("passwordFile", "passwordEnv");
        List<ScramMechanism> mechanisms = fields.several("mechanisms", each -> each.oneOf(
                List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512),
                ScramMechanism::mechanismName));
        return new DeclaredUser(name, new TreeSet<>(mechanisms),
                fields.optional("passwordFile", YamlValue::path),
                fields.optional("passwordEnv", YamlValue::text), entry.at());
    }

    private DeclaredQuota quota(YamlValue entry) throws CommandException {
        YamlFields fields = entry.fields(Stream.concat(
                QUOTA_KEYS.values().stream().flatMap(each -> Stream.of(each, each + DEFAULTS)),
                Stream.of("limits"))
                .toList());
        Map<String, @Nullable String> names = new HashMap<>();
        for (Map.Entry<String, String> type : QUOTA_KEYS.entrySet()) {
            String key = type.getValue();
            fields.requireNotBoth(key, key + DEFAULTS);
            if (fields.has(key) || fields.isTrue(key + DEFAULTS))
                names.put(type.getKey(), fields.optional(key, YamlValue::text).orElse(null));
        }
        if (names.isEmpty())
            throw entry.error("does not say whom it is for, as with 'user' or 'userDefaults'");
        ClientQuotaEntity entity = entry.located(() -> QuotaEntities.checked(new ClientQuotaEntity(names)));
        requireFirst("the quota of " + QuotaEntities.describe(entity), entry);
        return new DeclaredQuota(entity, fields.mapping("limits", StateReader::limit), entry.at());
    }

    /** A plain number is taken for any key, since a plug-in may have quotas of its own. */
    private static double limit(String key, YamlValue value) throws CommandException {
        String text = value.text();
        return value.located(() -> PLAIN_NUMBER.matcher(text).matches() ? QuotaValue.parseNumber(key, text)
                : QuotaValue.parse(key, text));
    }

    private DeclaredSubject subject(YamlValue entry) throws CommandException {
        YamlFields fields = entry.fields(
                Stream.concat(Stream.of("subject", "compatibility", "earlier"), VERSION_KEYS.stream())
                        .toList());
        String name = VersionName.withoutDefaultContext(fields.required("subject").text());
        requireFirst("the subject '" + name + "'", entry);
        List<DeclaredVersion> versions = new ArrayList<>();
        for (YamlValue each : fields.optional("earlier", YamlValue::items).orElse(List.of()))
            versions.add(version(each.fields(VERSION_KEYS)));
        versions.add(version(fields));
        return new DeclaredSubject(name,
                fields.optional("compatibility", each -> each.oneOf(COMPATIBILITIES, level -> level)),
                versions,
                entry.at());
    }

    private static DeclaredVersion version(YamlFields fields) throws CommandException {
        fields.requireNotBoth("file", "schema");
        Optional<Path> file = fields.optional("file", YamlValue::path);
        String text = file.isPresent() ? fields.required("file").located(() -> SchemaFile.text(file.get()))
                : fields.optional("schema", YamlValue::text)
                        .orElseThrow(() -> fields.whole().error("lacks 'file' or 'schema'"));
        SchemaType type = fields
                .optional("type", each -> each.oneOf(List.of(SchemaType.values()),
                        choice -> choice.name().toLowerCase(Locale.ROOT)))
                .or(() -> SchemaFile.detect(file.map(Path::toString).orElse(""), text))
                .orElseThrow(() -> fields.whole().error("lacks 'type', which the schema does not show"));
        return new DeclaredVersion(
                new SchemaDefinition(type.name(), List.of(),
                        fields.optional("metadata", StateReader::jsonObject).orElse(null),
                        fields.optional("ruleSet", StateReader::jsonObject).orElse(null), text),
                fields.mapping("references", (_, target) -> target.text()), fields.whole().at());
    }

    private static RawJson jsonObject(YamlValue value) throws CommandException {
        try {
            return Optional
                    .ofNullable(
                            RestJson.sorted(RestJson.parse(value.text().getBytes(StandardCharsets.UTF_8))))
                    .orElseThrow(() -> value.error("must be the text of a JSON object"));
        } catch (IOException _) {
            throw value.error("is not valid JSON");
        }
    }
}
