package io.tidemark.testing.faults.combined;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

class TopicContentTest {
    /** Records at even and at odd offsets have one key each. */
    private static TopicContent content(boolean isCompacted, String value, int... offsets) {
        TopicContent content = new TopicContent(isCompacted);
        for (int offset : offsets)
            content.add(new ConsumerRecord<>("orders", 0, offset, "key-" + offset % 2, value));
        return content;
    }

    @Test
    void aCopyMustHaveTheSameRecordsAndNoOthers() {
        TopicContent source = content(false, "a", 0, 1, 2);
        assertThat(source.differenceTo(content(false, "a", 0, 1, 2))).isEmpty();
        assertThat(source.differenceTo(content(false, "b", 0, 1, 2))).isPresent();
        assertThat(source.differenceTo(content(false, "a", 1, 2)))
                .hasValue("only the source has its record at offset 0 of partition 0");
        assertThat(source.differenceTo(content(false, "a", 0, 1, 2, 3)))
                .hasValue("only the copy has its record at offset 3 of partition 0");
    }

    @Test
    void aCompactedCopyNeedsOnlyTheNewestRecordOfEachKey() {
        TopicContent source = content(true, "a", 0, 1, 2);
        assertThat(source.differenceTo(content(true, "a", 1, 2))).isEmpty();
        assertThat(source.differenceTo(content(true, "a", 0, 1))).isPresent();
    }
}
