package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.config.key.LogKeys;
import io.tidemark.common.config.key.NearestName;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.Status;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.UnsupportedKeyReasons;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.text.Blanks;
import io.tidemark.common.text.TextEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a node's {@code server.properties}. Blocks on the disk; safe on any thread. */
public final class ConfigLoader {
    /** The bound on warnings about one file; the last one counts the rest. */
    static final int MAX_WARNINGS = 200;
    /** The keys whose values are directories that a node creates. */
    private static final Set<ConfigKey<?>> DIRECTORY_KEYS = Set.of(LogKeys.LOG_DIR, LogKeys.LOG_DIRS,
            QuorumKeys.METADATA_LOG_DIR);

    private final Disk disk;
    private final Path installation;
    private final Map<String, String> environment;

    /** @param installation the installation directory, which contains the default log directory {@code data} */
    public ConfigLoader(Disk disk, Path installation) {
        this(disk, installation, System.getenv());
    }

    /** @param environment the variables that placeholders refer to, instead of those of this process */
    public ConfigLoader(Disk disk, Path installation, Map<String, String> environment) {
        this.disk = disk;
        this.installation = installation;
        this.environment = environment;
    }

    /**
     * The result of loading a valid file.
     *
     * @param warnings one sentence for each line that may not have the intended effect
     */
    public record Loaded(NodeConfig config, List<String> warnings) {}

    /**
     * All that was found in a file, valid or not.
     *
     * @param entries its lines, with their secrets and placeholders
     * @param ignored the names that neither the node nor a plug-in reads
     */
    public record Checked(Map<String, String> entries, Set<String> ignored, List<String> problems,
            List<String> warnings) {}

    /** A further check of a file that is valid otherwise. */
    public interface Rule {
        void check(NodeConfig config) throws ConfigException;
    }

    /** Reads a file. Throws an exception with all problems of an invalid one. */
    public Loaded load(Path file) throws ConfigException {
        return load(file, Map.of());
    }

    /**
     * Reads a file, as {@link #load(Path)}.
     *
     * @param overrides values that count instead of those in the file
     */
    public Loaded load(Path file, Map<String, String> overrides) throws ConfigException {
        return read(PropertiesText.parse(bytes(file)).with(overrides));
    }

    /** Reads a file as {@link #load(Path, Map)} does, and returns its problems instead of throwing them. */
    public Checked check(Path file, Map<String, String> overrides, Rule rule) {
        try {
            PropertiesText text = PropertiesText.parse(bytes(file)).with(overrides);
            Validated validated = validate(text);
            validated.apply(rule);
            ParseState state = validated.state();
            return new Checked(text.entries(), Set.copyOf(state.unread), state.problems,
                    bounded(state.warnings));
        } catch (ConfigException e) {
            return new Checked(Map.of(), Set.of(), e.problems(), List.of());
        }
    }

    /** Parses the content of a file. */
    public Loaded parse(ByteBuffer text) throws ConfigException {
        return read(PropertiesText.parse(text));
    }

    private ByteBuffer bytes(Path file) throws ConfigException {
        try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
            if (open.size() > PropertiesText.MAX_FILE_BYTES)
                throw new ConfigException(
                        List.of("The file " + file + " has " + open.size() + " bytes, but may have "
                                + PropertiesText.MAX_FILE_BYTES + " at most."));
            ByteBuffer bytes = ByteBuffer.allocate((int) open.size());
            open.read(bytes, 0);
            return bytes.flip();
        } catch (NoSuchFileException e) {
            throw new ConfigException(List
                    .of("No such file " + file + ": give the path of " + replacement(file) + "."));
        } catch (IOException e) {
            throw new ConfigException(
                    List.of("The file " + file + " cannot be read: " + IoReason.of(e) + "."));
        }
    }

    /**
     * What to use instead of a file that does not exist: the one of the same name a directory above, since guides for
     * older releases of Kafka have {@code config/kraft/server.properties}.
     */
    private String replacement(Path missing) {
        Path parent = missing.getParent();
        Path above = parent == null ? missing : parent.resolveSibling(missing.getFileName());
        return exists(disk, above) ? above.toString() : "a server.properties";
    }

    private static boolean exists(Disk disk, Path path) {
        try {
            return disk.exists(path);
        } catch (IOException unknown) {
            return false;
        }
    }

    private Loaded read(PropertiesText text) throws ConfigException {
        Validated file = validate(text);
        ParseState state = file.state();
        if (!state.problems.isEmpty())
            throw new ConfigException(
                    Stream.concat(state.problems.stream(), state.suspicious.stream()).toList());
        return new Loaded(file.config().get(), bounded(state.warnings));
    }

    /** @param config may be called if there are no problems */
    private record Validated(ParseState state, Supplier<NodeConfig> config) {
        void apply(Rule rule) {
            try {
                if (state.problems.isEmpty())
                    rule.check(config.get());
            } catch (ConfigException e) {
                e.problems().forEach(each -> state.problems.add(state.provided.hideIn(each)));
            }
        }
    }

    private Validated validate(PropertiesText text) {
        ConfigProviders providers = new ConfigProviders(text.entries(), environment);
        ParseState state = new ParseState(providers);
        text.repeated().forEach(name -> state.warnings
                .add(ConfigKey.quote(name) + " is set more than once: the last value is used."));
        text.entries().forEach(state::line);
        state.resolveNodeId();
        ConfigValues values = new ConfigValues(state.set, installation);
        List<String> crossProblems = new ArrayList<>();
        Listeners listeners = new ListenerParser(values, crossProblems).read();
        List<Voter> voters = new VoterParser(values, crossProblems).read(listeners);
        new CrossChecks(values, crossProblems).run();
        state.addIndependentProblems(crossProblems);
        if (crossProblems.isEmpty() && state.hasValidListenerKeys())
            state.refuseIgnoredRestrictions(values, listeners);
        state.hasPlugins = new PluginChecks(values, state.problems, state.warnings).run()
                || text.entries().entrySet().stream().anyMatch(PluginChecks::namesLoginPlugin);
        state.checkDirectoryNames(values, disk);
        state.finish(values, listeners);
        state.problems.replaceAll(state.provided::hideIn);
        state.warnings.replaceAll(state.provided::hideIn);
        if (ZooKeeperFile.matches(text.entries().keySet()))
            (state.problems.isEmpty() ? state.warnings : state.problems).addFirst(ZooKeeperFile.EXPLANATION);
        return new Validated(state,
                () -> new NodeConfig(values, listeners, voters, state.overrides, providers));
    }

    private static List<String> bounded(List<String> warnings) {
        if (warnings.size() <= MAX_WARNINGS)
            return List.copyOf(warnings);
        List<String> some = new ArrayList<>(warnings.subList(0, MAX_WARNINGS - 1));
        some.add("There are " + (warnings.size() - some.size()) + " more warnings.");
        return Collections.unmodifiableList(some);
    }

    /** Collects the values, problems and warnings of one file. */
    private static final class ParseState {
        final Map<String, Object> set = new HashMap<>();
        final Map<String, String> otherLines = new TreeMap<>();
        final ListenerOverrides overrides = new ListenerOverrides();
        final List<String> problems = new ArrayList<>();
        final List<String> warnings = new ArrayList<>();
        private final List<String> badNames = new ArrayList<>();
        private final List<String> overriddenListeners = new ArrayList<>();
        private final List<String> unread = new ArrayList<>();

        /** Warnings about valid values that look like a mistake. */
        private final List<String> suspicious = new ArrayList<>();

        private final ConfigProviders providers;
        final ProvidedValues provided = new ProvidedValues();
        boolean hasPlugins;

        ParseState(ConfigProviders providers) {
            this.providers = providers;
        }

        void line(String name, String text) {
            if (providers.isConfiguredBy(name))
                return;
            try {
                String value = resolve(name, text);
                provided.add(name, text, value);
                NodeKeys.find(name).ifPresentOrElse(known -> value(known, value),
                        () -> otherLine(name, value));
            } catch (ConfigException e) {
                badNames.add(name);
                problems.addAll(e.problems());
            }
        }

        /** Replaces the placeholders in the value of a key. The values of unknown names are never used. */
        private String resolve(String name, String text) throws ConfigException {
            Optional<ConfigKey<?>> key = DynamicConfigKeys.BROKER.find(name);
            if (key.isEmpty() || text.length() > PropertiesText.MAX_VALUE_CHARS)
                return text;
            if (key.get().isSecret() && Placeholders.isUnexpandedVariable(text))
                throw new ConfigException(List.of(Placeholders.unexpandedVariableMessage(name)));
            return providers.resolve(name, text);
        }

        /** Handles a line whose name is not a key of the node. */
        private void otherLine(String name, String text) {
            boolean ofListener = name.startsWith(ListenerOverrides.PREFIX)
                    && overrides.read(name, text, problems);
            (ofListener ? overriddenListeners : unread).add(name);
            otherLines.put(name, text.strip());
        }

        private void value(ConfigKey<?> key, String text) {
            Optional<String> unreadable = unreadable(text);
            if (unreadable.isPresent()) {
                refuse(key, key + unreadable.get());
                return;
            }
            Optional<String> foreign = key.type().isSecret() || DIRECTORY_KEYS.contains(key)
                    ? Optional.empty()
                    : ForeignSyntax.inValue(key.name(), Blanks.strip(text));
            if (foreign.isPresent() && provided.has(key.name()))
                foreign = Optional.of(key + " gets quotes, a comment or a variable from its config provider,"
                        + " which would be part of the value: store only the value there.");
            switch (key.parse(text)) {
                case Parsed.Good<?>(Object value) -> {
                    set.put(key.name(), value);
                    foreign.ifPresent(suspicious::add);
                }
                case Parsed.Bad<?> bad -> refuse(key, foreign.orElseGet(bad::inFile));
            }
            key.replacedBy().ifPresent(
                    newName -> warnings
                            .add(key + " is a deprecated name: use " + newName + "."));
        }

        private void refuse(ConfigKey<?> key, String sentence) {
            badNames.add(key.name());
            problems.add(sentence);
        }

        private static Optional<String> unreadable(String text) {
            if (text.length() > PropertiesText.MAX_VALUE_CHARS)
                return Optional.of(" has more than " + PropertiesText.MAX_VALUE_CHARS
                        + " characters: shorten the line, or remove it.");
            return text.indexOf(TextEncoding.MALFORMED) < 0 ? Optional.empty()
                    : Optional.of(" contains invalid UTF-8: save the file in that encoding.");
        }

        /**
         * Sets {@code node.id} and {@code broker.id} to the same number; a negative {@code broker.id} counts as not
         * set.
         */
        void resolveNodeId() {
            Object old = set.remove(ListenerKeys.BROKER_ID.name());
            Object id = set.get(ListenerKeys.NODE_ID.name());
            if (id == null && old instanceof Integer number && number >= 0)
                id = old;
            if (id == null)
                return;
            if (old instanceof Integer number && number >= 0 && !old.equals(id))
                warnings.add("broker.id is " + old + " and is ignored, since node.id is " + id
                        + ": remove the line.");
            set.put(ListenerKeys.NODE_ID.name(), id);
            set.put(ListenerKeys.BROKER_ID.name(), id);
        }

        /**
         * Drops problems that mention a key with an invalid value: they were found with its default, and may be
         * consequences.
         */
        void addIndependentProblems(List<String> crossProblems) {
            crossProblems.stream().filter(problem -> badNames.stream().noneMatch(problem::contains))
                    .forEach(problems::add);
        }

        boolean hasValidListenerKeys() {
            return Stream.of(ListenerKeys.PROCESS_ROLES, ListenerKeys.LISTENERS,
                    ListenerKeys.LISTENER_SECURITY_PROTOCOL_MAP, ListenerKeys.CONTROLLER_LISTENER_NAMES)
                    .noneMatch(key -> badNames.contains(key.name()));
        }

        /** Needs valid listeners, and all lines that are not keys of the node. */
        void refuseIgnoredRestrictions(ConfigValues values, Listeners listeners) {
            IgnoredRestrictions ignored = new IgnoredRestrictions(listeners,
                    values.get(ListenerKeys.LISTENER_SECURITY_PROTOCOL_MAP));
            otherLines.forEach((name, value) -> ignored.inFile(name, value).ifPresent(problems::add));
            addIndependentProblems(ignored.withoutPrefix(values, listener -> otherLines.keySet().stream()
                    .anyMatch((ListenerOverrides.PREFIX + listener + "."
                            + SecurityKeys.SSL_CLIENT_AUTH)::equalsIgnoreCase)));
        }

        /**
         * A directory name may be in the syntax of another kind of file, such as with quotes. The node would create
         * a directory with that literal name and start an empty cluster in it, while its data is elsewhere. So such
         * a name is refused, unless the directory exists.
         */
        void checkDirectoryNames(ConfigValues values, Disk disk) {
            ConfigKey<List<String>> logDirs = values.isSet(LogKeys.LOG_DIRS) ? LogKeys.LOG_DIRS
                    : LogKeys.LOG_DIR;
            if (values.isSet(logDirs))
                values.get(logDirs).forEach(path -> checkDirectoryName(logDirs.name(), path, disk));
            values.get(QuorumKeys.METADATA_LOG_DIR)
                    .ifPresent(path -> checkDirectoryName(QuorumKeys.METADATA_LOG_DIR.name(), path, disk));
        }

        private void checkDirectoryName(String name, String path, Disk disk) {
            Optional<String> problem = ForeignSyntax.inPath(name, path);
            if (problem.isEmpty())
                return;
            if (exists(disk, Path.of(path)))
                warnings.add(name + " names the directory " + Path.of(path).toAbsolutePath()
                        + ", exactly as written; it exists, and is used.");
            else
                problems.add(problem.get());
        }

        void finish(ConfigValues values, Listeners listeners) {
            List<String> prefixes = List.of(values.get(TieringKeys.REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX),
                    values.get(TieringKeys.REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX));
            unread.removeIf(name -> prefixes.stream().anyMatch(name::startsWith));
            warnings.addAll(suspicious);
            warnings.addAll(providers.unloadable());
            warnOfUnmatchableSuperUsers(values.get(SecurityKeys.SUPER_USERS));
            unread.forEach(name -> warnings.add(unknownKeyWarning(name)));
            if (hasPlugins)
                unread.removeIf(ParseState::mayBeOfPlugin);
            for (String name : overriddenListeners) {
                if (!listeners.isKnown(ListenerOverrides.listenerOf(name))) {
                    unread.add(name);
                    warnings.add(
                            ConfigKey.quote(name) + " has no effect: there is no listener of that name.");
                }
            }
            warnOfKeysWithoutEffect();
        }

        private static boolean mayBeOfPlugin(String name) {
            return UnsupportedKeyReasons.reason(name).isEmpty()
                    && DynamicConfigKeys.TOPIC.find(name).isEmpty();
        }

        /** Returns the warning about an unknown name. It omits the value, which may be secret. */
        private String unknownKeyWarning(String name) {
            String quoted = ConfigKey.quote(name);
            Optional<String> reason = UnsupportedKeyReasons.reason(name);
            if (reason.isPresent())
                return quoted + " is a Kafka key that has no effect here: " + reason.get() + ".";
            Optional<ConfigKey<?>> ofTopics = DynamicConfigKeys.TOPIC.find(name);
            if (ofTopics.isPresent())
                return quoted + " is a topic config and has no effect in a node's file"
                        + ofTopics.get().synonym().map(key -> ": the broker config for it is " + key + ".")
                                .orElse(".");
            return quoted + " is an unknown key, and has no effect"
                    + (hasPlugins ? " unless a plug-in reads it" : "")
                    + NearestName.suggestion(name, NodeKeys.names());
        }

        /** Such an entry grants less than it was meant to, so it need not stop the start. */
        private void warnOfUnmatchableSuperUsers(String superUsers) {
            Stream.of(superUsers.split(";")).map(String::strip).filter(each -> !each.isEmpty())
                    .filter(each -> !each.matches("User:\\S.*") || each.contains(",User:")
                            || each.contains(" User:"))
                    .forEach(each -> warnings.add(SecurityKeys.SUPER_USERS + " has " + ConfigKey.quote(each)
                            + ", which matches no client: write User:NAME, with semicolons between."));
        }

        private void warnOfKeysWithoutEffect() {
            List<String> names = set.keySet().stream().sorted()
                    .filter(name -> NodeKeys.find(name).filter(key -> key.status() == Status.NO_EFFECT)
                            .isPresent())
                    .toList();
            if (!names.isEmpty())
                warnings.add(
                        "These keys are validated, but have no effect: " + String.join(", ", names) + ".");
        }
    }

    /** The values of a file that came from config providers. They may be secrets, whatever their key is. */
    private static final class ProvidedValues {
        private record Line(String placeholder, String value) {}

        private final Map<String, Line> byName = new LinkedHashMap<>();

        void add(String name, String text, String resolved) {
            if (!resolved.equals(text))
                byName.put(name, new Line(Blanks.strip(text), Blanks.strip(resolved)));
        }

        boolean has(String name) {
            return byName.containsKey(name);
        }

        /** Puts the placeholder back where a message about a key repeats its value, or an element of its list. */
        String hideIn(String message) {
            String hidden = message;
            for (Map.Entry<String, Line> each : byName.entrySet()) {
                if (message.contains(each.getKey()))
                    hidden = hide(hidden, each.getKey(), each.getValue());
            }
            return hidden;
        }

        private static String hide(String message, String name, Line line) {
            String shown = ConfigKey.quote(line.placeholder());
            String hidden = message.replace(ConfigKey.quote(line.value()), shown)
                    .replace(" " + line.value() + " of " + name, " " + shown + " of " + name);
            for (String element : line.value().split("[,;]", -1))
                hidden = hidden.replace(ConfigKey.quote(Blanks.strip(element)), shown);
            return hidden;
        }
    }
}
