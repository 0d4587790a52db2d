package io.tidemark.cli.perf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class RandomTextTest {
    @Test
    void aSeedGivesTheSameValuesAgain() {
        assertThat(new RandomText(7, 100).next(100)).isEqualTo(new RandomText(7, 100).next(100))
                .isNotEqualTo(new RandomText(8, 100).next(100));
    }

    @Test
    void aCodecSavesAQuarterAtMost() throws IOException {
        RandomText text = new RandomText(1, 1_000);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            for (int i = 0; i < 500; i++)
                gzip.write(text.next(1_000));
        }
        assertThat(compressed.size()).isBetween(370_000, 400_000);
    }

    @Test
    void aValueMayBeLargerThanTheText() {
        int bytes = RandomText.TEXT_BYTES + 1;
        RandomText text = new RandomText(1, bytes);
        assertThat(text.next(bytes)).hasSize(bytes).isEqualTo(text.next(bytes));
    }
}
