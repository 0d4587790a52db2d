package io.tidemark.replication.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Manifests, indexes and the objects of the catalog carry a checksum. */
class JsonChecksumTest {
    private static final Sample SAMPLE = new Sample(JsonObject.FORMAT, "orders", 4711);

    record Sample(int format, String topic, long offset) {}

    @Test
    void noFlippedBitChangesWhatIsRead() throws IOException {
        byte[] whole = JsonObject.encode(SAMPLE).array();
        assertThat(JsonObject.decode("a", ByteBuffer.wrap(whole), Sample.class)).isEqualTo(SAMPLE);
        for (int bit = 0; bit < 8 * whole.length; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            try {
                assertThat(JsonObject.decode("a", ByteBuffer.wrap(flipped), Sample.class)).isEqualTo(SAMPLE);
            } catch (DamagedObjectException detected) {
                assertThat(detected).hasMessageStartingWith("the object a ");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"format\":1,\"topic\":\"orders\"}", "{\"format\":1,\"offset\":4711}"})
    void aMissingFieldIsDamage(String json) {
        assertThatThrownBy(() -> JsonObject.decode("a", StandardCharsets.UTF_8.encode(json), Sample.class))
                .isInstanceOf(DamagedObjectException.class);
    }

    @Test
    void anObjectOfAnEarlierReleaseHasNoChecksum() throws IOException {
        String earlier = "{\"format\":1,\"topic\":\"orders\",\"offset\":4711}";
        assertThat(JsonObject.decode("a", StandardCharsets.UTF_8.encode(earlier), Sample.class))
                .isEqualTo(SAMPLE);
    }
}
