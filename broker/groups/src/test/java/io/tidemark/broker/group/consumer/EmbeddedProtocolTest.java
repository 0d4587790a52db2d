package io.tidemark.broker.group.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.coordinator.FieldWriter;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicsImage;
import org.junit.jupiter.api.Test;

class EmbeddedProtocolTest {
    private static final TopicsImage TOPICS = ClusterImage.EMPTY.topics();
    private static final int NAME_BITS = 10;

    @Test
    void manyOrdinaryTopicsAreRead() {
        assertThat(EmbeddedProtocol.subscription(subscription("Ab"), TOPICS)).isNotNull();
        assertThat(EmbeddedProtocol.partitions(assignment("Ab"), TOPICS)).isNotNull();
    }

    @Test
    void topicsWhoseHashesCollideAreRefused() {
        assertThat(EmbeddedProtocol.subscription(subscription("BB"), TOPICS)).isNull();
        assertThat(EmbeddedProtocol.partitions(assignment("BB"), TOPICS)).isNull();
    }

    private static ByteString subscription(String part) {
        return ByteString.copyFrom(withTopics(new FieldWriter().int16(1).int32(0).int32(-1), part).written());
    }

    private static ByteString assignment(String part) {
        return ByteString.copyFrom(withTopics(new FieldWriter().int16(0), part).int32(-1).written());
    }

    /** Adds all names that consist of "Aa" and another part. "BB" has the same hash. */
    private static FieldWriter withTopics(FieldWriter out, String part) {
        int count = 1 << NAME_BITS;
        out.int32(count);
        for (int i = 0; i < count; i++)
            out.string(Integer.toBinaryString(count + i).replace("0", "Aa").replace("1", part)).int32(0);
        return out;
    }
}
