package io.tidemark.broker.console.records;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.admin.records.RecordPart;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JsonInputTest {
    @Test
    void aKeyIsSpeltAsOverHttpAndAValueAsItWasTyped() throws Exception {
        byte[] typed = "{\"shop\": \"z\\u00fcrich\"}".getBytes(UTF_8);

        assertThat(ProducePages.json(RecordPart.KEY, typed)).asString(UTF_8)
                .isEqualTo("{\"shop\":\"zürich\"}");
        assertThat(ProducePages.json(RecordPart.VALUE, typed)).isEqualTo(typed);
        assertThatThrownBy(() -> ProducePages.json(RecordPart.KEY, "ann".getBytes(UTF_8)))
                .hasMessageContaining("in quotes");
    }

    @Test
    void jsonIsPreselectedOnlyForKeysThatItWouldNotChange() {
        assertThat(Stream.of("{\"a\":1}", "\"ann\"", "{\"a\": 1}", "ann", "17", "")
                .filter(each -> TopicFormats.isJsonKey(each.getBytes(UTF_8))))
                .containsExactly("{\"a\":1}", "\"ann\"");
    }
}
