package io.tidemark.cli.verify.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordNumbersTest {
    @Test
    void clientsHaveNumbersOfTheirOwn() {
        assertThat(new RecordNumbers(7).next()).isEqualTo(7L << 40);
        RecordNumbers numbers = new RecordNumbers(8);
        assertThat(new long[] {numbers.next(), numbers.next()}).containsExactly(8L << 40, (8L << 40) + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 100})
    void aValueHasItsNumberAtAnyLength(int length) {
        byte[] value = RecordNumbers.toBytes(12, length);
        assertThat(value).hasSize(Math.max(2, length));
        assertThat(RecordNumbers.fromBytes(value)).isEqualTo(12);
    }

    @Test
    void noDamagedValueHasANumber() {
        byte[] value = RecordNumbers.toBytes(12, 10);
        for (int i = 2; i < value.length; i++) {
            byte[] damaged = value.clone();
            damaged[i] ^= 1;
            assertThat(RecordNumbers.fromBytes(damaged)).isEqualTo(RecordNumbers.FOREIGN);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", " 1", "-1", "99999999999999999999", "9999999999999999999", "1 2"})
    void otherValuesAreForeign(String value) {
        assertThat(RecordNumbers.fromBytes(value.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(RecordNumbers.FOREIGN);
        assertThat(RecordNumbers.fromBytes(null)).isEqualTo(RecordNumbers.FOREIGN);
    }
}
