package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.plugin.PluginException;
import io.tidemark.common.plugin.Plugins;
import io.tidemark.common.system.IoReason;
import io.tidemark.common.text.Blanks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.DirectoryConfigProvider;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The config providers that a node's file declares (KIP-421). They replace placeholders with values from files and from
 * the environment. Unlike in Kafka, a placeholder without a value is an error, since its text would otherwise become a
 * password. Safe on any thread. Resolving blocks on the disk, or on a plug-in.
 */
final class ConfigProviders {
    private static final String PREFIX = "config.providers.";
    private static final Logger LOG = LoggerFactory.getLogger(ConfigProviders.class);

    /**
     * A provider class of kafka-clients.
     *
     * @param allowlist the parameter that limits what it reads
     * @param factory creates a provider, given the environment
     */
    private record Implementation(String allowlist, Function<Map<String, String>, ConfigProvider> factory) {}

    private static final Map<String, Implementation> BY_CLASS = Map.of(
            FileConfigProvider.class.getName(),
            new Implementation(FileConfigProvider.ALLOWED_PATHS_CONFIG, _ -> new FileConfigProvider()),
            DirectoryConfigProvider.class.getName(),
            new Implementation(DirectoryConfigProvider.ALLOWED_PATHS_CONFIG,
                    _ -> new DirectoryConfigProvider()),
            EnvVarConfigProvider.class.getName(),
            new Implementation(EnvVarConfigProvider.ALLOWLIST_PATTERN_CONFIG, EnvVarConfigProvider::new));

    /** The lines of the file for one provider. */
    private record Declaration(String name, String className, Map<String, String> parameters) {
        String classKey() {
            return PREFIX + name + ".class";
        }

        String parameterKey(String parameter) {
            return PREFIX + name + ".param." + parameter;
        }
    }

    private final Map<String, Declaration> declared = new HashMap<>();
    /** By placeholder. A plug-in is asked once for each, since it may create another secret each time. */
    private final Map<String, String> ofPlugins = new ConcurrentHashMap<>();
    private final Map<String, String> lines;
    private final Map<String, String> environment;

    /** @param lines the entries of a node's file */
    ConfigProviders(Map<String, String> lines, Map<String, String> environment) {
        this.lines = lines;
        this.environment = environment;
        String names = lines.getOrDefault(SecurityKeys.CONFIG_PROVIDERS.name(), "");
        if (SecurityKeys.CONFIG_PROVIDERS
                .parse(names) instanceof Parsed.Good<List<String>>(List<String> listed))
            listed.forEach(name -> declared.put(name, declaration(name, lines)));
    }

    private static Declaration declaration(String name, Map<String, String> lines) {
        String prefix = PREFIX + name + ".param.";
        Map<String, String> parameters = new HashMap<>();
        lines.forEach((key, value) -> {
            if (key.startsWith(prefix))
                parameters.put(key.substring(prefix.length()), Blanks.strip(value));
        });
        return new Declaration(name, Blanks.strip(lines.getOrDefault(PREFIX + name + ".class", "")),
                parameters);
    }

    /** Whether a line of the file is the class or a parameter of a declared provider. */
    boolean isConfiguredBy(String key) {
        return key.startsWith(PREFIX) && declared.values().stream().anyMatch(each -> {
            Implementation builtIn = BY_CLASS.get(each.className());
            return key.equals(each.classKey()) || (builtIn == null ? key.startsWith(each.parameterKey(""))
                    : key.equals(each.parameterKey(builtIn.allowlist())));
        });
    }

    /** Returns the problems of the declared plug-ins. They stop the start only if a placeholder uses them. */
    List<String> unloadable() {
        List<String> problems = new ArrayList<>();
        for (Declaration each : declared.values()) {
            try {
                if (!each.className().isEmpty())
                    Plugins.find(each.classKey(), each.className(), ConfigProvider.class);
            } catch (PluginException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    /** Resolves all lines of the file. A value that uses no declared provider may have a plug-in's own syntax. */
    Map<String, String> resolveFile() throws ConfigException {
        Map<String, String> resolved = new HashMap<>();
        for (Map.Entry<String, String> line : lines.entrySet()) {
            String text = Blanks.strip(line.getValue());
            boolean usesProvider = !line.getKey().startsWith(PREFIX)
                    && declared.keySet().stream().anyMatch(name -> text.contains("${" + name + ":"));
            resolved.put(line.getKey(), usesProvider ? resolve(line.getKey(), text) : text);
        }
        return resolved;
    }

    /** Resolves a value of the node's file. */
    String resolve(String key, String text) throws ConfigException {
        return resolve(key, text, false);
    }

    /**
     * Resolves a value that a client has set. It may use only providers with an allowlist: the right to alter configs
     * is not a right to all files and variables of the node (CVE-2024-31141).
     */
    String resolveDynamic(String key, String text) throws ConfigException {
        return resolve(key, text, true);
    }

    /** Does not search the values of providers for further placeholders. */
    private String resolve(String key, String text, boolean needsAllowlist) throws ConfigException {
        Matcher placeholder = ConfigTransformer.DEFAULT_PATTERN.matcher(text);
        StringBuilder resolved = new StringBuilder();
        while (placeholder.find()) {
            Declaration provider = declared.get(placeholder.group(1));
            // The message omits the text, which may be a part of a password.
            if (provider == null)
                throw failure(key, "it has a placeholder ${PROVIDER:KEY} whose provider is not in "
                        + SecurityKeys.CONFIG_PROVIDERS + ". Declare the provider in the node's file; a value"
                        + " that really contains such text must come from a provider itself");
            requirePermitted(key, provider);
            if (needsAllowlist)
                requireAllowlist(key, provider);
            String value = ofPlugins.get(placeholder.group());
            placeholder.appendReplacement(resolved,
                    Matcher.quoteReplacement(value == null ? lookUp(key, provider, placeholder) : value));
        }
        return placeholder.appendTail(resolved).toString();
    }

    private static void requireAllowlist(String key, Declaration provider) throws ConfigException {
        Implementation builtIn = BY_CLASS.get(provider.className());
        String rule = "a config that is set at run time can only use providers with an allowlist";
        if (builtIn == null)
            throw failure(key, rule + ", which a plug-in does not have. Set the config in the node's file");
        if (provider.parameters().getOrDefault(builtIn.allowlist(), "").isEmpty())
            throw failure(key,
                    rule + ". Set " + provider.parameterKey(builtIn.allowlist()) + " in the node's file");
    }

    private static void requirePermitted(String key, Declaration provider) throws ConfigException {
        if (provider.className().isEmpty())
            throw failure(key, "its provider has no class. Set " + provider.classKey());
        String property = AbstractConfig.AUTOMATIC_CONFIG_PROVIDERS_PROPERTY;
        String permitted = System.getProperty(property, provider.className());
        if (Stream.of(permitted.split(",")).map(String::strip).noneMatch(provider.className()::equals))
            throw failure(key, "the system property " + property + " does not list " + provider.className());
    }

    private String lookUp(String key, Declaration declaration, Matcher placeholder) throws ConfigException {
        Implementation builtIn = BY_CLASS.get(declaration.className());
        String path = Objects.requireNonNullElse(placeholder.group(3), "");
        String name = placeholder.group(4);
        String quoted = ConfigKey.quote(placeholder.group());
        String value;
        try {
            value = builtIn == null ? fromPlugin(declaration, path, name)
                    : fromBuiltIn(builtIn, declaration, path, name);
        } catch (PluginException e) {
            throw new ConfigException(
                    List.of("Failed to resolve " + ConfigKey.quote(key) + ". " + e.getMessage()));
        } catch (IOException | RuntimeException e) {
            throw failure(key, quoted + " cannot be read: " + IoReason.of(e));
        }
        if (value == null)
            throw failure(key, quoted + " has no value. Check that it exists" + (builtIn == null ? ""
                    : ", and that " + declaration.parameterKey(builtIn.allowlist())
                            + " permits it, if that is set"));
        if (builtIn == null)
            ofPlugins.put(placeholder.group(), value);
        return value;
    }

    private @Nullable String fromBuiltIn(Implementation builtIn, Declaration declaration, String path,
            String name)
            throws IOException {
        try (ConfigProvider provider = builtIn.factory().apply(environment)) {
            provider.configure(declaration.parameters());
            return provider.get(path, Set.of(name)).data().get(name);
        }
    }

    private static @Nullable String fromPlugin(Declaration plugin, String path, String name)
            throws PluginException {
        LOG.info("Starting the plug-in {} of {}", plugin.className(), plugin.classKey());
        return Plugins.setUp(plugin.classKey(), plugin.className(), () -> {
            try (ConfigProvider provider = Plugins.create(plugin.classKey(), plugin.className(),
                    ConfigProvider.class,
                    plugin.parameters())) {
                return Optional.ofNullable(provider.get(path, Set.of(name)).data().get(name));
            }
        }).orElse(null);
    }

    private static ConfigException failure(String key, String reason) {
        return new ConfigException(
                List.of("Failed to resolve " + ConfigKey.quote(key) + ": " + reason + "."));
    }
}
