package io.tidemark.common.admin.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.CommandException;
import org.junit.jupiter.api.Test;

class QuotaValueTest {
    @Test
    void eachQuotaHasItsUnit() throws CommandException {
        assertThat(QuotaValue.parse("producer_byte_rate", "5MB")).isEqualTo(5_000_000);
        assertThat(QuotaValue.parse("consumer_byte_rate", "1048576")).isEqualTo(1 << 20);
        assertThat(QuotaValue.parse("request_percentage", "12.5")).isEqualTo(12.5);
        assertThat(QuotaValue.format("producer_byte_rate", 5_000_000)).isEqualTo("5.00 MB/s");
        assertThat(QuotaValue.format("request_percentage", 12.5)).isEqualTo("12.50 %");
        assertThat(QuotaValue.format("controller_mutation_rate", 3)).isEqualTo("3/s");
    }

    @Test
    void aMistakeIsNamed() {
        assertThatThrownBy(() -> QuotaValue.parse("producer_rate", "5")).isInstanceOf(
                CommandException.class).hasMessageContaining("producer_byte_rate");
        assertThatThrownBy(() -> QuotaValue.parse("request_percentage", "much"))
                .isInstanceOf(CommandException.class).hasMessageContaining("'much'");
    }
}
