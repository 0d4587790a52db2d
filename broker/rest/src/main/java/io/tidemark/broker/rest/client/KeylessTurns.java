package io.tidemark.broker.rest.client;

import io.tidemark.common.port.Randomness;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Gives the partitions of each topic their turns at the records without a key. A topic begins at a random one, so that
 * neither a restart nor the bound favours the first. Owned by the event loop.
 */
public final class KeylessTurns {
    private static final int MAX_TOPICS = 10_000;

    private final Randomness random;
    /** The partition that has had the last turn. The topic that was written to last is the last one. */
    private final SequencedMap<Uuid, Integer> last = new LinkedHashMap<>();

    KeylessTurns(Randomness random) {
        this.random = random;
    }

    /** Returns the next partition that has a leader, or the next one if none has. */
    public int next(TopicRoute topic, IntPredicate hasLeader) {
        int count = topic.partitions().size();
        int first = last.computeIfAbsent(topic.id(), _ -> random.nextInt(count)) + 1;
        int chosen = IntStream.range(first, first + count).map(each -> each % count).filter(hasLeader)
                .findFirst().orElse(first % count);
        last.putLast(topic.id(), chosen);
        if (last.size() > MAX_TOPICS)
            last.pollFirstEntry();
        return chosen;
    }
}
