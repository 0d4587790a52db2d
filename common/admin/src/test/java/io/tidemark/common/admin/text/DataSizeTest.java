package io.tidemark.common.admin.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSizeTest {
    @ParameterizedTest
    @CsvSource({"800,800", "50MB,50000000", "50 MB/s,50000000", "1.5GiB,1610612736", "2k,2000",
        "1T,1000000000000"})
    void unitsAreUnderstood(String text, long bytes) throws CommandException {
        assertThat(DataSize.parse(text)).isEqualTo(bytes);
    }

    @Test
    void whatIsNoSizeIsNamed() {
        for (String text : new String[] {"", "fast", "-1", "5 apples", "999999999999999P"})
            assertThatThrownBy(() -> DataSize.parse(text))
                    .isInstanceOf(CommandException.class);
    }

    @ParameterizedTest
    @CsvSource({"0,0 B", "999,999 B", "1000,1.00 kB", "9994,9.99 kB", "99940,99.9 kB", "999400,999 kB",
        "999600,1.00 MB", "81500000000,81.5 GB", "9223372036854775807,9223 PB"})
    void sizesHaveThreeDigits(long bytes, String text) {
        assertThat(DataSize.format(bytes)).isEqualTo(text);
    }
}
