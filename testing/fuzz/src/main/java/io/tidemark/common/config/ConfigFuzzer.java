package io.tidemark.common.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KerberosKeys;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.sasl.LoginChecks;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/**
 * A {@code server.properties} with its JAAS lines and principal mapping rules: it is refused with a list of problems, or
 * all its values can be used. Each line is also parsed as a dynamic config.
 */
public final class ConfigFuzzer implements FuzzTarget {
    private static final List<String> KEYS = Stream.of(DynamicConfigKeys.values())
            .flatMap(each -> each.all().stream())
            .map(ConfigKey::name).distinct().sorted().toList();
    private static final List<String> FILES = List.of("""
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://:9092,CONTROLLER://[::1]:9093
            advertised.listeners=PLAINTEXT://localhost:9092
            controller.quorum.voters=1@[::1]:9093,2@localhost:9094
            log.dirs=/data/a,\\
              /data/\\u00e4
            """, """
            process.roles=broker
            node.id=4
            controller.quorum.bootstrap.servers=localhost:9093
            max.connections.per.ip.overrides=127.0.0.1:5,[::1]:7
            leader.replication.throttled.replicas=0:1,1:2
            """, """
            listeners=A://:9092,CONTROLLER://:9093
            inter.broker.listener.name=A
            listener.security.protocol.map=A:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            sasl.enabled.mechanisms=PLAIN
            sasl.mechanism.inter.broker.protocol=PLAIN
            listener.name.a.plain.sasl.jaas.config=PlainLoginModule required /* users */ user_ann="secret";
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ann;User:bob
            """, """
            ssl.principal.mapping.rules=RULE:^CN=(.*?),OU=(.*)$/$1@$2/L,DEFAULT
            sasl.kerberos.principal.to.local.rules=RULE:[2:$1@$0](.*@EXAMPLE)s/@.*//L,DEFAULT
            """, """
            config.providers=env
            config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
            config.providers.env.param.allowlist.pattern=R.*
            broker.rack=${env:RACK}
            """);

    private final ConfigLoader loader = new ConfigLoader(new SimulatedDisk(0), Path.of("/opt/tidemark"),
            Map.of("RACK", "east"));

    public ConfigFuzzer() {
        // The other providers would read the files that an input names.
        System.setProperty(AbstractConfig.AUTOMATIC_CONFIG_PROVIDERS_PROPERTY,
                EnvVarConfigProvider.class.getName());
    }

    @Override
    public List<byte[]> validInputs() {
        int key = KEYS.indexOf("num.partitions");
        return Stream.concat(Stream.of(""), FILES.stream())
                .map(file -> FuzzInput.of(key / 256, key % 256, ("1\n" + file).getBytes(UTF_8))).toList();
    }

    /** Two bytes choose the key of the first line, since the fuzzer would not guess hundreds of names. */
    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        int key = in.index(KEYS.size() / 256 + 1) * 256 + in.index(256);
        String start = key < KEYS.size() ? KEYS.get(key) + "=" : "";
        return acceptsFile(FuzzInput.of(start.getBytes(UTF_8), in.rest()));
    }

    private boolean acceptsFile(byte[] input) {
        NodeConfig config;
        try {
            PropertiesText.parse(ByteBuffer.wrap(input)).entries().forEach(ConfigFuzzer::checkDynamic);
            config = loader.parse(ByteBuffer.wrap(input)).config();
            new LoginChecks(config, new SimulatedDisk(0)).run();
        } catch (ConfigException e) {
            assertThat(e.problems()).isNotEmpty();
            return false;
        }
        NodeKeys.tables().forEach(table -> table.keys().forEach(config::get));
        assertThat(config.logDirs()).isNotEmpty();
        assertThat(config.metadataLogDir()).isNotNull();
        assertThat(config.bootstrapServers()).allMatch(InetSocketAddress::isUnresolved);
        return hasValidRules(config);
    }

    /** A node parses these when it opens its listeners. */
    private static boolean hasValidRules(NodeConfig config) {
        try {
            SslPrincipalMapper.fromRules(config.get(SecurityKeys.SSL_PRINCIPAL_MAPPING_RULES));
            KerberosShortNamer.fromUnparsedRules("EXAMPLE",
                    config.get(KerberosKeys.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES));
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static void checkDynamic(String name, String text) {
        for (DynamicConfigKeys keys : DynamicConfigKeys.values())
            keys.find(name).filter(key -> DynamicConfigKeys.problem(name, key, text).isEmpty())
                    .ifPresent(key -> checkPrinted(key, text));
    }

    /**
     * Tools and mirrors set a config to the value that DescribeConfigs has returned. Only a list with one empty item has
     * no text of its own: it is printed like the empty list.
     */
    private static <T> void checkPrinted(ConfigKey<T> key, String text) {
        if (key.parse(text) instanceof Parsed.Good<T> good && !List.of("").equals(good.value()))
            key.reportedValue(good.value())
                    .ifPresent(printed -> assertThat(key.parse(printed)).as(key.name()).isEqualTo(good));
    }
}
