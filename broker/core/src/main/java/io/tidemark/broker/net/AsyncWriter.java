package io.tidemark.broker.net;

import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Marks the connection of a writer with acks 0 or 1, or with an old client. Such clients often do not send a record again,
 * so a {@link ClientEviction} may spare them. Changed on the connection's shard; can be read on any thread.
 */
public final class AsyncWriter {
    /** Older ones are forgotten, since the controllers have had more time to learn of them. */
    static final int MAX_NEW_TOPICS = 16;

    private static final AttributeKey<AsyncWriter> KEY = AttributeKey.valueOf("asyncWriter");

    /** The newest comes first. */
    private volatile List<Uuid> newTopics = List.of();

    private AsyncWriter() {}

    public static AsyncWriter mark(ClientConnection connection) {
        Attribute<AsyncWriter> attribute = connection.attribute(KEY);
        AsyncWriter writer = attribute.get();
        if (writer == null) {
            writer = new AsyncWriter();
            attribute.set(writer);
        }
        return writer;
    }

    static @Nullable AsyncWriter of(Channel channel) {
        return channel.attr(KEY).get();
    }

    /** Notes a write to a topic that the controllers do not know as async yet, and may be giving to another leader. */
    public void addNewTopic(Uuid topicId) {
        if (!newTopics.contains(topicId))
            newTopics = Stream.concat(Stream.of(topicId), newTopics.stream()).limit(MAX_NEW_TOPICS).toList();
    }

    public boolean hasNewTopic(Predicate<Uuid> which) {
        return newTopics.stream().anyMatch(which);
    }
}
