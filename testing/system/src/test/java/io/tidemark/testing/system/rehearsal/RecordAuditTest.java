package io.tidemark.testing.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordAuditTest {
    private static final PlacedNumber FIRST = new PlacedNumber(0, 0, 0);
    private static final PlacedNumber LOST = new PlacedNumber(1, 0, 1);
    private static final PlacedNumber NEXT = new PlacedNumber(2, 0, 1);
    private static final List<PlacedNumber> ALL = List.of(FIRST, LOST, NEXT);
    private static final List<PlacedNumber> STORED = List.of(FIRST, NEXT);

    @Test
    void aRecordMayOnlyBeLostWithAcks1AtALeaderChange() {
        RecordAudit excused = audit(ApplicationLibrary.SARAMA, ALL, STORED, topic(NEXT, 1));
        assertThat(excused.violations()).isEmpty();
        assertThat(excused.summary()).contains("1 lost");

        String loss = "1 acknowledged, but not stored at that offset, first " + LOST;
        assertThat(audit(ApplicationLibrary.SARAMA, ALL, STORED, topic(NEXT, 0)).violations())
                .containsExactly(loss);
        assertThat(audit(ApplicationLibrary.KAFKAJS, ALL, STORED, topic(NEXT, 1)).violations())
                .containsExactly(loss);
    }

    @Test
    void aRecordThatWasReadMustStayWithAnyAcks() {
        assertThat(audit(ApplicationLibrary.SARAMA, ALL, ALL, topic(NEXT, 1)).violations())
                .containsExactly("1 read, but no longer stored, first " + LOST);
    }

    @Test
    void aReaderMustNotSkip() {
        assertThat(audit(ApplicationLibrary.JAVA, STORED, List.of(NEXT), topic(NEXT, 0)).violations())
                .containsExactly("1 skipped by the reader, first " + FIRST);
    }

    @Test
    void onlyAWriterWithoutIdempotenceMayHaveDuplicates() {
        PlacedNumber copy = new PlacedNumber(0, 0, 1);
        List<PlacedNumber> once = List.of(copy);
        assertThat(audit(ApplicationLibrary.KAFKAJS, once, once, topic(copy, 1)).violations()).isEmpty();
        assertThat(audit(ApplicationLibrary.JAVA, once, once, topic(copy, 1)).violations())
                .containsExactly("1 stored twice or out of order, first " + copy);
    }

    private static ShopTopic topic(PlacedNumber second, int itsEpoch) {
        Map<PlacedNumber, Integer> epochs = new LinkedHashMap<>();
        epochs.put(FIRST, 0);
        epochs.put(second, itsEpoch);
        return new ShopTopic(epochs);
    }

    private static RecordAudit audit(ApplicationLibrary library, List<PlacedNumber> acknowledged,
            List<PlacedNumber> read, ShopTopic topic) {
        return new RecordAudit(library.guarantee, new ApplicationHistory(ALL.size(), 0, acknowledged, read),
                Set.copyOf(read), topic);
    }
}
