package io.tidemark.common.admin.audit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** Collects the sentences of an {@link AuditAnswer}. */
final class Caveats {
    private final LongFunction<String> times;
    private final List<String> gaps = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    Caveats(LongFunction<String> times) {
        this.times = times;
    }

    String time(long epochMs) {
        return times.apply(epochMs);
    }

    String time(Instant time) {
        return time(time.toEpochMilli());
    }

    void addGap(String sentence) {
        add(sentence, true);
    }

    /** @param isGap whether it makes the answer incomplete */
    void add(String sentence, boolean isGap) {
        (isGap ? gaps : notes).add(sentence);
    }

    AuditAnswer answer(NewestEvents found) {
        return new AuditAnswer(found.newestFirst(), found.cutAt(), List.copyOf(gaps), List.copyOf(notes));
    }
}
