package io.tidemark.common.config.key;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeySharingTest {
    @ParameterizedTest
    @CsvSource({"node.id,OWN", "broker.rack,OWN", "log.dirs,OWN", "allow.security.removal,OWN",
        "ssl.key.password,OWN",
        "listener.name.clients.ssl.keystore.location,OWN",
        "listener.name.clients.gssapi.sasl.jaas.config,OWN",
        "num.shards,MAY_DIFFER", "memory.budget.groups.bytes,MAY_DIFFER",
        "leader.replication.throttled.rate,MAY_DIFFER",
        "listener.name.clients.sasl.enabled.mechanisms,MAY_DIFFER", "backup.url,EQUAL", "super.users,EQUAL",
        "log.retention.hours,EQUAL", "http.records.enable,EQUAL", "connections.max.reauth.ms,EQUAL"})
    void aKeyIsSharedUnlessItDescribesOneNode(String name, KeySharing expected) {
        assertThat(KeySharing.of(name)).isEqualTo(expected);
    }
}
