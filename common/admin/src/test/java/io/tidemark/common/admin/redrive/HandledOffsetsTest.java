package io.tidemark.common.admin.redrive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.id.RedriveGroup;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class HandledOffsetsTest {
    private static OffsetAndMetadata committed(HandledOffsets handled) {
        return new HandledLetters(handled, List.of()).toCommit();
    }

    @Test
    void anyOrderOfRangesGivesTheSameSetThatSurvivesItsCommit() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            HandledOffsets handled = new HandledOffsets(100);
            BitSet expected = new BitSet();
            expected.set(0, 100);
            for (int i = 0; i < 60; i++) {
                int from = 80 + random.nextInt(200);
                int to = from + random.nextInt(12);
                handled.add(from, to);
                expected.set(from, to);
                if (random.nextInt(10) == 0)
                    handled = HandledLetters.of(committed(handled)).offsets();
            }
            assertThat(handled.next()).as("seed %d", seed).isEqualTo(expected.nextClearBit(0));
            for (int offset = 0; offset < 320; offset++)
                assertThat(handled.firstOpen(offset)).as("seed %d, offset %d", seed, offset)
                        .isEqualTo(expected.nextClearBit(offset));
        }
    }

    @Test
    void withoutGapsTheOffsetIsEnough() {
        HandledOffsets handled = new HandledOffsets(5);
        handled.add(7, 9);
        handled.add(5, 7);
        assertThat(committed(handled)).isEqualTo(new OffsetAndMetadata(9, "redriven:eJwDAAAAAAE"))
                .isEqualTo(HandledLetters.of(new OffsetAndMetadata(9)).toCommit());
    }

    @Test
    void thousandsOfScatteredLettersFitBesideAnOffset() {
        Random random = new Random(1);
        HandledOffsets handled = new HandledOffsets(0);
        for (int offset = 1; offset < 15_000; offset++) {
            if (random.nextInt(3) == 0)
                handled.add(offset, offset + 1);
        }
        assertThat(committed(handled).metadata()).hasSizeLessThan(4_096);
    }

    @Test
    void theMetadataOfOthersIsRefused() {
        String ours = committed(new HandledOffsets(0)).metadata();
        assertThat(ours).startsWith(RedriveGroup.MARK);
        HandledOffsets handled = new HandledOffsets(0);
        handled.add(3, 5);
        String damaged = committed(handled).metadata().replaceAll("..$", "");
        for (String metadata : new String[] {"consumed by a script", "redriven:", "redriven:!", damaged})
            assertThatThrownBy(() -> HandledLetters.of(new OffsetAndMetadata(0, metadata))).as(metadata)
                    .isInstanceOf(IllegalArgumentException.class);
    }
}
