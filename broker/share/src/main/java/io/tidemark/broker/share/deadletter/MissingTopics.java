package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.common.port.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;

/** Creates missing dead-letter topics while their letters wait. Owned by the shard. */
final class MissingTopics {
    /** Delay after a request, in milliseconds: a new topic is in this broker's metadata a moment later. */
    static final int RETRY_MS = 200;

    private final Shard shard;
    private final TopicCreator creator;
    private final Consumer<PendingLetters> retry;
    private final BiConsumer<PendingLetters, String> refused;
    private final Map<String, List<PendingLetters>> waiting = new HashMap<>();

    /**
     * @param retry called on the shard when the topic may exist
     * @param refused called on the shard with the reason if the controllers refuse the topic
     */
    MissingTopics(Shard shard, TopicCreator creator, Consumer<PendingLetters> retry,
            BiConsumer<PendingLetters, String> refused) {
        this.shard = shard;
        this.creator = creator;
        this.retry = retry;
        this.refused = refused;
    }

    void add(CreatableTopic topic, PendingLetters letters) {
        List<PendingLetters> known = waiting.get(topic.name());
        if (known != null) {
            known.add(letters);
            return;
        }
        waiting.put(topic.name(), new ArrayList<>(List.of(letters)));
        creator.create(List.of(topic), null,
                result -> shard.schedule(RETRY_MS, () -> end(topic.name(), result)));
    }

    private void end(String topic, TopicCreator.Result result) {
        for (PendingLetters each : Objects.requireNonNull(waiting.remove(topic))) {
            if (result.isRefused())
                refused.accept(each, result.problem());
            else
                retry.accept(each);
        }
    }

    @Override
    public String toString() {
        return waiting.size() + " missing topics";
    }
}
