package io.tidemark.broker.share.deadletter;

import static io.tidemark.broker.share.deadletter.DeadLetterFixture.LETTERS;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.OPEN;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SELF;
import static io.tidemark.broker.share.deadletter.DeadLetterFixture.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The letters of records that are only in remote storage. */
class RemoteLettersTest {
    private final DeadLetterFixture fixture = new DeadLetterFixture(
            Map.of("remote.storage.enable", "true", "segment.ms", "1000", "local.retention.bytes", "1"));

    @BeforeEach
    void moveTwoRecordsToTheStore() {
        fixture.topic(LETTERS, 1, OPEN, SELF);
        fixture.group("errors.deadletterqueue.copy.record.enable", "true");
        for (String each : new String[] {"a", "b", "c"}) {
            fixture.passMs(2_000);
            fixture.append(0, Compression.NONE, fixture.record(each, each + "!"));
        }
        fixture.passMs(600_000);
        fixture.on(SOURCE, 0,
                partition -> assertThat(partition.log().logStartOffset()).isGreaterThanOrEqualTo(2));
    }

    @Test
    void aLetterHasTheKeyAndValueOfARemoteRecord() {
        fixture.reject(0, 0, 2);
        fixture.passMs(10_000);
        assertThat(fixture.letters(0)).containsExactly("0 a=a!", "1 b=b!", "2 c=c!");
    }

    @Test
    void aLetterWaitsForAStoreThatIsAway() {
        fixture.remote.takeDown();
        fixture.reject(0, 0, 0);
        fixture.passMs(60_000);
        assertThat(fixture.done()).isZero();

        fixture.remote.heal();
        fixture.passMs(10_000);
        assertThat(fixture.letters(0)).containsExactly("0 a=a!");
        assertThat(fixture.done()).isOne();
    }
}
