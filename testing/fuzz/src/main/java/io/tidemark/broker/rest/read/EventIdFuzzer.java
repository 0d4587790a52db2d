package io.tidemark.broker.rest.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The id with which a client resumes the stream of a topic: an accepted one has consecutive partitions and possible offsets. */
public final class EventIdFuzzer implements FuzzTarget {
    @Override
    public List<byte[]> validInputs() {
        return List.of(
                new TopicEventId(7, new TreeMap<>(Map.of(3, 0L, 4, PartitionRequests.EARLIEST, 5, 1L << 40)))
                        .text().getBytes(UTF_8));
    }

    @Override
    public boolean accepts(byte[] input) {
        try {
            TopicEventId id = TopicEventId.parse(new String(input, UTF_8));
            assertThat(id.offsets().firstKey()).isNotNegative();
            assertThat(id.offsets()).hasSize(id.offsets().lastKey() - id.offsets().firstKey() + 1);
            assertThat(id.offsets().values())
                    .allMatch(each -> each >= 0 || each == PartitionRequests.EARLIEST);
            return true;
        } catch (RestError refused) {
            assertThat(refused.status()).isEqualTo(400);
            return false;
        }
    }
}
