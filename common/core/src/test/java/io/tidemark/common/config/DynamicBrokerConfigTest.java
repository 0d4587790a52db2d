package io.tidemark.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DynamicBrokerConfigTest {
    private static final ConfigKey<Integer> MAX = ListenerKeys.MAX_CONNECTIONS;

    private static DynamicBrokerConfig config(String file, Map<String, String> broker,
            Map<String, String> cluster) {
        return new DynamicBrokerConfig(NodeConfigs.of(file), broker, cluster);
    }

    @Test
    void theBrokersOwnValueCountsBeforeThatOfAllBeforeTheFile() {
        Map<String, String> five = Map.of("max.connections", "5");
        Map<String, String> six = Map.of("max.connections", "6");
        assertThat(config("max.connections=7", five, six).currentValue(MAX)).isEqualTo(5);
        assertThat(config("max.connections=7", Map.of(), six).currentValue(MAX)).isEqualTo(6);
        assertThat(config("max.connections=7", Map.of("max.connections", "junk"), Map.of()).currentValue(MAX))
                .isEqualTo(7);
        assertThat(config("", Map.of(), Map.of()).currentValue(MAX)).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void aListenersOwnValueIsFoundHoweverItsNameIsWritten() {
        String file = "listener.name.plaintext.max.connections=7";
        Map<String, String> broker = Map.of("listener.name.PLAINTEXT.max.connections", "5");
        assertThat(config(file, broker, Map.of()).listenerOverride("PLAINTEXT", MAX)).contains(5);
        assertThat(config(file, Map.of(), Map.of()).listenerOverride("PLAINTEXT", MAX)).contains(7);
        assertThat(config("", Map.of("max.connections", "5"), Map.of()).listenerOverride("PLAINTEXT", MAX))
                .isEmpty();
    }

    /** An earlier version accepted these keys, but ignored them as well. */
    @Test
    void whatCannotBeChangedAtRunTimeIsAsIfItWereNotSetAndIsSaid() {
        Map<String, String> set = Map.of("ssl.keystore.location", "/k", "num.io.threads", "3",
                "unclean.leader.election.enable", "true", "log.retention.ms", "5");
        DynamicBrokerConfig ofOne = config("", set, Map.of());
        assertThat(ofOne.currentValue(SecurityKeys.SSL_KEYSTORE_LOCATION)).isEmpty();
        assertThat(ofOne.currentValue(ReplicationKeys.UNCLEAN_LEADER_ELECTION_ENABLE)).isFalse();
        assertThat(ofOne.ineffectiveKeysWarning())
                .hasValue("These dynamic broker configs have no effect: \"num.io.threads\","
                        + " \"ssl.keystore.location\", \"unclean.leader.election.enable\".");
        DynamicBrokerConfig ofAll = config("", Map.of(), set);
        assertThat(ofAll.currentValue(ReplicationKeys.UNCLEAN_LEADER_ELECTION_ENABLE)).isTrue();
        assertThat(ofAll.ineffectiveKeysWarning()).hasValueSatisfying(
                text -> assertThat(text).endsWith("\"num.io.threads\", \"ssl.keystore.location\"."));
        assertThat(
                config("", Map.of("max.connections", "5"), Map.of("log.retention.ms", "5"))
                        .ineffectiveKeysWarning())
                .isEmpty();
    }

    @Test
    void aDynamicValueOfAKeyThatIsReadFromTheFileCausesAWarning() {
        String key = "sasl.kerberos.min.time.before.relogin";
        assertThat(config("", Map.of(key, "58000"), Map.of()).ineffectiveKeysWarning())
                .hasValueSatisfying(text -> assertThat(text).contains(key));
    }
}
