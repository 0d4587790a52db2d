package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.offset;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.TopicKeys;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A topic works with the lowest and the highest numbers that pass validation. */
class ExtremeConfigsTest {
    private static final List<Long> ASCENDING = List.of(Long.MIN_VALUE, -2L, -1L, 0L, 1L, 4L, 1L << 20,
            (long) Integer.MAX_VALUE, Long.MAX_VALUE);
    /** Their lowest values refuse records on purpose. */
    private static final Set<ConfigKey<?>> RESTRICTIVE = Set.of(TopicKeys.MAX_MESSAGE_BYTES,
            TopicKeys.MAX_DECOMPRESSED_MESSAGE_BYTES, TopicKeys.MESSAGE_TIMESTAMP_BEFORE_MAX_MS);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void recordsAreWrittenAndFound(boolean isHighest, @TempDir Path root) throws Exception {
        Map<String, String> configs = new HashMap<>();
        for (ConfigKey<?> key : DynamicConfigKeys.TOPIC.all())
            (isHighest || RESTRICTIVE.contains(key) ? ASCENDING.reversed() : ASCENDING).stream()
                    .map(Object::toString)
                    .filter(text -> key.parse(text) instanceof Parsed.Good<?>(Number _)).findFirst()
                    .ifPresent(text -> configs.put(key.name(), text));
        assertThat(configs).containsEntry("segment.index.bytes", isHighest ? "2147483647" : "4");
        try (TestBroker broker = new TestBroker(root)) {
            Uuid id = broker.topic("t", 1, configs);
            for (int i = 0; i < 3; i++)
                assertThat(error(write(broker, BY_ID_VERSION, "t", id, 0, records(i))))
                        .isEqualTo(Errors.NONE);
            for (int i = 0; i < 3; i++)
                assertThat(offset(broker, 7, i, "t", 0).offset()).isEqualTo(i);
            assertThat(offset(broker, 7, Long.MAX_VALUE, "t", 0).offset()).isEqualTo(-1);
        }
    }
}
