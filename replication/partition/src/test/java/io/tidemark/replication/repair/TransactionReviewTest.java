package io.tidemark.replication.repair;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Reviews a copy of the offsets 10 to 19. */
class TransactionReviewTest {
    private static final long PRODUCER = 7;
    private static final long END = 20;

    private final TransactionReview review = new TransactionReview(10, END, true);

    private static RecordBatch at(long offset, ByteBuffer batch) {
        return new RecordBatch().wrap(batch.putLong(0, offset), 0);
    }

    private static RecordBatch data(long offset) {
        return at(offset, Batches.transactional(PRODUCER, (short) 0, 0, 1, new byte[1]));
    }

    private static RecordBatch commit(long offset) {
        return at(offset, Batches.marker(PRODUCER, (short) 0, 1, true));
    }

    @Test
    void aMarkerBeforeTheFirstGapOfTheCopyEndsTheOpenTransaction() {
        review.addOwn(data(5));
        review.addOther(commit(10), END);
        assertThatCode(review::finish).doesNotThrowAnyException();
    }

    @Test
    void oneAfterAGapMayBelongToALaterTransaction() {
        review.addOwn(data(5));
        review.addOther(commit(12), END);
        assertThatThrownBy(review::finish).hasMessageContaining("the transaction of offset 5");
    }

    @Test
    void aBatchBeforeOtherDamageIsNoEvidenceForThoseAfterIt() {
        review.addOwn(data(1));
        review.skipOwnDamage(4);
        review.addOwn(data(5));
        review.addOther(data(1), END);
        assertThatThrownBy(review::finish).hasMessageContaining("the transaction of offset 5");
    }

    @Test
    void theNumberOfTransactionsIsBounded() {
        TransactionReview large = new TransactionReview(0, Long.MAX_VALUE, true);
        for (long marker = 1; marker <= TransactionReview.MAX_TRANSACTIONS; marker++)
            large.addIndexed(new AbortedTransaction(marker, 0, marker, 0));
        assertThatThrownBy(() -> large.addOther(data(0), END)).isInstanceOf(UnusableCopyException.class)
                .hasMessageContaining("more than");
    }
}
