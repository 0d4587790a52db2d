package io.tidemark.testing.model.cluster;

import io.tidemark.testing.model.broker.BrokerOutput.WriteAnswer;
import io.tidemark.testing.model.broker.BrokerView;
import io.tidemark.testing.model.broker.StoredValue;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * What clients have seen, and so may rely on. The nodes know nothing of it.
 *
 * @param committed the longest log that was ever below a replica's high watermark, where consumers read
 * @param failed the values whose writes were answered with an error after their append
 * @param toleratedFailures how many more machines may lose unsynced records without any loss of committed ones
 * @param isLossPermitted whether more have, and no election can be sure to find the committed records
 * @param broken the first promise that was broken, as a sentence
 */
record ClientPromises(List<StoredValue> committed, String failed, int toleratedFailures,
        boolean isLossPermitted,
        @Nullable String broken) {
    ClientPromises(int toleratedFailures) {
        this(List.of(), "", toleratedFailures, false, null);
    }

    /** Takes note of what consumers can read from a broker now. */
    ClientPromises afterReadOf(BrokerView broker) {
        int readable = broker.replica().highWatermark();
        int common = commonLength(broker.log(), committed);
        if (isLossPermitted || readable <= common)
            return this;
        List<StoredValue> read = broker.log().subList(0, readable);
        return common == committed.size() ? withCommitted(List.copyOf(read))
                : breaking(
                        "Consumers have read %s, and now read %s from broker %d.".formatted(committed, read,
                                broker.id()));
    }

    ClientPromises after(WriteAnswer answer) {
        if (answer.error() != Errors.NONE)
            return new ClientPromises(committed, failed + answer.value(), toleratedFailures, isLossPermitted,
                    broken);
        return contains(committed, answer) || isLossPermitted ? this
                : breaking("The write of %c is acknowledged, but not committed.".formatted(answer.value()));
    }

    /**
     * As {@link #after}, for a write with {@code acks=1} that needs no commit.
     *
     * @param stored the records that the broker has written, and also synced if it has to
     */
    ClientPromises afterEarly(WriteAnswer answer, List<StoredValue> stored) {
        if (answer.error() != Errors.NONE || contains(committed, answer))
            return after(answer);
        return contains(stored, answer) ? this
                : breaking("The write of %c is acknowledged, but its leader has stored only %s."
                        .formatted(answer.value(), stored));
    }

    private static boolean contains(List<StoredValue> log, WriteAnswer answer) {
        return answer.offset() < log.size() && log.get((int) answer.offset()).value() == answer.value();
    }

    /**
     * Beyond the tolerated failures, only the records that are still on some disk are promised, and only if the logs have
     * not diverged: nothing then shows which of them has the committed records.
     */
    ClientPromises afterPowerFailure(List<List<StoredValue>> logs) {
        if (toleratedFailures > 0)
            return tolerating(toleratedFailures - 1);
        if (logs.stream().anyMatch(one -> logs.stream()
                .anyMatch(other -> commonLength(one, other) < Math.min(one.size(), other.size()))))
            return tolerating(-1).permittingLoss();
        int kept = logs.stream().mapToInt(log -> commonLength(log, committed)).max().orElseThrow();
        return withCommitted(List.copyOf(committed.subList(0, kept))).tolerating(-1);
    }

    /** Gives up all promises, if more machines have lost power than the topic tolerates. */
    ClientPromises permittingLoss() {
        return toleratedFailures >= 0 ? this : new ClientPromises(List.of(), "", -1, true, broken);
    }

    ClientPromises tolerating(int failures) {
        return new ClientPromises(committed, failed, failures, isLossPermitted, broken);
    }

    private ClientPromises withCommitted(List<StoredValue> next) {
        return new ClientPromises(next, failed, toleratedFailures, isLossPermitted, broken);
    }

    private ClientPromises breaking(String sentence) {
        return new ClientPromises(committed, failed, toleratedFailures, isLossPermitted, sentence);
    }

    static int commonLength(List<StoredValue> one, List<StoredValue> other) {
        int length = 0;
        while (length < one.size() && length < other.size() && one.get(length).equals(other.get(length)))
            length++;
        return length;
    }
}
