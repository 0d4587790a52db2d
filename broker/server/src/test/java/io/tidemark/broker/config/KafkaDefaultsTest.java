package io.tidemark.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.IgnoredRestrictions;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Scope;
import io.tidemark.common.config.key.Status;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.config.key.Unit;
import io.tidemark.common.config.key.UnsupportedKeyReasons;
import io.tidemark.common.config.key.Validator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the definitions with those of Kafka 4.4.0. */
class KafkaDefaultsTest {
    /** The keys of later versions of Kafka. */
    private static final List<String> LATER = List.of("group.share.max.release.backoff.ms");

    /** A key that released versions accept, and so may have stored, with values above Kafka's maximum. */
    private static final String WITHOUT_MAXIMUM = "max.decompressed.message.bytes";

    /** The keys that are dynamic in Kafka, but are read only at the start here. */
    private static final List<String> READ_AT_THE_START = List.of("config.providers", "listeners",
            "listener.security.protocol.map",
            "sasl.mechanism.inter.broker.protocol", "principal.builder.class", "sasl.kerberos.service.name");

    private final NodeConfig defaults = NodeConfigs.of();
    private final Map<String, KafkaKey> ofBrokers = kafkaKeys("broker");
    private final Map<String, KafkaKey> ofTopics = kafkaKeys("topic");

    private record KafkaKey(String name, KafkaType type, String standard, Scope scope, String range) {
        /** The default in the format of {@link ConfigKey#print}. */
        String printed() {
            if (standard.equals("null"))
                return "";
            if (type == KafkaType.LIST && standard.startsWith("["))
                return standard.substring(1, standard.length() - 1).replace(", ", ",");
            return standard.replace("class ", "");
        }
    }

    @Test
    void everyKeyHasKafkasTypeAndScope() {
        nodeKeys().filter(key -> !key.isOwn()).forEach(key -> assertLike(key, ofBrokers));
        kafkasTopicKeys().forEach(key -> assertLike(key, ofTopics));
    }

    private static void assertLike(ConfigKey<?> key, Map<String, KafkaKey> kafkaKeys) {
        KafkaKey kafkas = Objects.requireNonNull(kafkaKeys.get(key.name()), key + " in Kafka");
        assertThat(key.type().kafkaType()).as("type of %s", key).isEqualTo(kafkas.type());
        assertThat(key.scope() == Scope.LISTENER ? Scope.BROKER : key.scope()).as("scope of %s", key)
                .isEqualTo(READ_AT_THE_START.contains(key.name()) ? Scope.FILE : kafkas.scope());
    }

    @Test
    void everyKeyHasKafkasBoundsWhereKafkaHasAny() {
        nodeKeys().filter(key -> !key.isOwn()).forEach(key -> assertBounds(key, ofBrokers));
        kafkasTopicKeys().forEach(key -> assertBounds(key, ofTopics));
    }

    private static void assertBounds(ConfigKey<?> key, Map<String, KafkaKey> kafkaKeys) {
        String range = Objects.requireNonNull(kafkaKeys.get(key.name())).range();
        if (range.isEmpty())
            return;
        assertThat(key.validator()).as("bounds of %s", key).isInstanceOf(Validator.Range.class);
        Validator.Range<?> ours = (Validator.Range<?>) key.validator();
        String max = List.of(Long.MAX_VALUE, (long) Integer.MAX_VALUE, (long) Short.MAX_VALUE)
                .contains(ours.max())
                        ? ""
                        : Long.toString(ours.max());
        assertThat(ours.min() + ".." + max).as("bounds of %s", key)
                .isEqualTo(key.name().equals(WITHOUT_MAXIMUM) ? "1.." : range);
    }

    @Test
    void everyDefaultIsKafkasUnlessItIsMarkedAsChanged() {
        assertThat(nodeKeys().filter(key -> !key.isOwn() && differs(key, ofBrokers, defaults.get(key))))
                .as("defaults that are not Kafka's").isNotEmpty()
                .allMatch(key -> key.changedDefault().isPresent());
        TopicConfig plain = new TopicDefaults(defaults, Map.of(), Map.of()).forTopic(Map.of());
        assertThat(kafkasTopicKeys().filter(key -> differs(key, ofTopics, plain.get(key)))
                .map(ConfigKey::name))
                .containsExactlyInAnyOrder("min.insync.replicas", "flush.messages");
    }

    private static boolean differs(ConfigKey<?> key, Map<String, KafkaKey> kafkaKeys, Object value) {
        KafkaKey kafkas = Objects.requireNonNull(kafkaKeys.get(key.name()));
        boolean readFromOthers = kafkas.standard().equals("null")
                && key.defaultValue() instanceof DefaultValue.Derived<?>;
        return !readFromOthers && !printed(key, value).equals(kafkas.printed());
    }

    @SuppressWarnings("unchecked")
    private static <T> String printed(ConfigKey<T> key, Object value) {
        return key.print((T) value);
    }

    @Test
    void everyDeviationIsMarkedWithKafkasDefaultAndAReason() {
        List<ConfigKey<?>> marked = nodeKeys().filter(key -> key.changedDefault().isPresent()).toList();
        assertThat(marked).isNotEmpty();
        for (ConfigKey<?> key : marked) {
            ConfigKey.ChangedDefault changed = key.changedDefault().orElseThrow();
            assertThat(changed.kafkaDefault()).startsWith(
                    Objects.requireNonNull(ofBrokers.get(key.name())).printed());
            assertThat(changed.reason()).endsWith(".").hasSizeGreaterThan(20);
        }
    }

    @Test
    void everyKeyOfKafkasIsDefinedOrItsAbsenceIsExplained() {
        assertThat(ofBrokers.keySet()).allSatisfy(name -> assertThat(
                NodeKeys.find(name).isPresent() ^ UnsupportedKeyReasons.reason(name).isPresent()).as(name)
                .isTrue());
        assertThat(ofTopics.keySet())
                .allSatisfy(name -> assertThat(DynamicConfigKeys.TOPIC.find(name)).as(name).isPresent());
    }

    @Test
    void everyDynamicKeyOfKafkasIsDefinedExceptASecurityClass() {
        assertThat(ofBrokers.values().stream().filter(key -> key.scope() != Scope.FILE).map(KafkaKey::name)
                .filter(name -> NodeKeys.find(name).isEmpty())).containsExactly("ssl.engine.factory.class");
    }

    @Test
    void noDynamicValueThatRestrictsAccessIsIgnored() {
        assertThat(nodeKeys().filter(key -> key.scope() != Scope.FILE)
                .filter(key -> key.status() != Status.SERVED || key.isServedFromFile()))
                .isNotEmpty().noneMatch(key -> IgnoredRestrictions.restricts(key.name(), "1"));
    }

    @Test
    void aKeyIsOurOwnIfAndOnlyIfKafkaLacksIt() {
        assertThat(nodeKeys()).allMatch(key -> key.isOwn() != ofBrokers.containsKey(key.name()));
        assertThat(TopicKeys.all()).allMatch(key -> key.isOwn() != ofTopics.containsKey(key.name()));
    }

    @Test
    void everyTopicKeyTakesItsDefaultFromTheNodesKeyThatKafkaTakesItFrom() {
        Map<String, String> kafkas = lines("synonym").collect(Collectors.toMap(f -> f[1], f -> f[2]));
        for (ConfigKey<?> key : kafkasTopicKeys().toList())
            assertThat(key.synonym().map(ConfigKey::name).orElse("")).as("synonym of %s", key)
                    .isEqualTo(kafkas.getOrDefault(key.name(), ""));
    }

    @Test
    void everyKeyIsExplainedInSentences() {
        Stream.concat(nodeKeys(), TopicKeys.TABLE.keys().stream())
                .forEach(key -> assertThat(key.doc()).as(key.name()).matches("(?s)[A-Z].*\\."));
    }

    @Test
    void everyNumberOfBytesOrTimeKnowsItsUnit() {
        Map<String, Unit> units = Map.of(".ms", Unit.MILLISECONDS, ".hours", Unit.HOURS, ".minutes",
                Unit.MINUTES,
                ".seconds", Unit.SECONDS, ".bytes", Unit.BYTES);
        Stream.concat(nodeKeys(), TopicKeys.TABLE.keys().stream())
                .forEach(key -> units.forEach((suffix, unit) -> {
                    if (key.name().endsWith(suffix))
                        assertThat(key.type().unit()).as(key.name()).isEqualTo(unit);
                }));
    }

    private static Stream<ConfigKey<?>> kafkasTopicKeys() {
        return TopicKeys.TABLE.keys().stream().filter(key -> !key.isOwn());
    }

    private static Stream<ConfigKey<?>> nodeKeys() {
        return NodeKeys.tables().stream().flatMap(table -> table.keys().stream())
                .filter(key -> !LATER.contains(key.name()));
    }

    private static Map<String, KafkaKey> kafkaKeys(String kind) {
        return lines(kind)
                .map(f -> new KafkaKey(f[1], KafkaType.valueOf(f[2]), f[3], Scope.valueOf(f[4]), f[5]))
                .collect(Collectors.toMap(KafkaKey::name, Function.identity()));
    }

    private static Stream<String[]> lines(String kind) {
        try (InputStream in = Objects
                .requireNonNull(KafkaDefaultsTest.class.getResourceAsStream("kafka-keys.tsv"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .map(line -> line.split("\t", -1)).filter(fields -> fields[0].equals(kind)).toList()
                    .stream();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
