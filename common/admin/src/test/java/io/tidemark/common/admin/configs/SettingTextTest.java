package io.tidemark.common.admin.configs;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.admin.ConfigEntry;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingTextTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            retention.ms, 604800000, 7 days
            retention.ms, 129600000, 1 day 12 hours
            retention.ms, 90061000, about 1 day 1 hour
            retention.ms, -1, never expires
            retention.bytes, -1, no limit
            local.retention.ms, -2, same as retention.ms
            max.compaction.lag.ms, 9223372036854775807, never
            flush.messages, 9223372036854775807, never
            leader.replication.throttled.rate, 9223372036854775807, no limit
            log.cleaner.io.max.bytes.per.second, 1.7976931348623157E308, no limit
            max.connections, 2147483647, no limit
            log.roll.hours, 168, 7 days
            leader.imbalance.check.interval.seconds, 300, 5 minutes
            segment.bytes, 1073741824, 1 GiB
            max.message.bytes, 1048588, 1.05 MB
            log.cleaner.io.buffer.size, 524288, 512 KiB
            log.scrub.bytes.per.second, 4194304, 4 MiB/s
            log.dir.reserve.bytes, -1, ''
            socket.listen.backlog.size, 1024, ''
            retention.ms, soon, ''
            retention.ms, , ''
            client.quota.callback.class, 9223372036854775807, ''
            a.plugins.timeout.ms, 1000, ''
            """)
    void aNumberIsReadInTheUnitOfItsKey(String key, String value, String meaning) {
        assertThat(SettingText.of(new ConfigEntry(key, value))).isEqualTo(meaning);
    }
}
