package io.tidemark.controller.decision.topic;

import io.tidemark.common.metadata.image.DeletionsImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.port.Randomness;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * Generates ids for new topics: random UUIDs (version 4), so that no id is used twice, and none is one of the first
 * hundred, which Kafka reserves. If the request may be repeated, an id follows from the topic's name and the random
 * number of the attempt. Not thread-safe; for one request.
 */
final class TopicIds {
    private final TopicsImage topics;
    private final DeletionsImage deletions;
    private final Randomness randomness;
    private final List<Long> attempts;
    private final Set<Uuid> drawn = new HashSet<>();

    TopicIds(TopicsImage topics, DeletionsImage deletions, Randomness randomness, List<Long> attempts) {
        this.topics = topics;
        this.deletions = deletions;
        this.randomness = randomness;
        this.attempts = attempts;
    }

    /** Returns an id that no topic has. If the randomness repeats itself, the next free one. */
    Uuid next(String name) {
        Uuid id = attempts.isEmpty() ? version4(randomness.nextLong(), randomness.nextLong())
                : derived(attempts.getLast(), name);
        while (!isFree(id) || deletions.history(id) != null)
            id = version4(id.getMostSignificantBits(), id.getLeastSignificantBits() + 1);
        return take(id);
    }

    /** Returns whether an attempt of this request has created a topic. */
    boolean isOwn(TopicImage topic) {
        return attempts.stream().anyMatch(each -> derived(each, topic.name()).equals(topic.id()));
    }

    private static Uuid derived(long attempt, String name) {
        UUID hash = UUID.nameUUIDFromBytes((attempt + "/" + name).getBytes(StandardCharsets.UTF_8));
        return version4(hash.getMostSignificantBits(), hash.getLeastSignificantBits());
    }

    /** Returns whether no topic has an id, and none of this request. */
    boolean isFree(Uuid id) {
        return topics.topic(id) == null && !drawn.contains(id);
    }

    /** Reserves a free id, and returns it. */
    Uuid take(Uuid id) {
        drawn.add(id);
        return id;
    }

    /** Sets the version bits, and avoids ids whose text starts with a hyphen, which tools parse as an option. */
    private static Uuid version4(long high, long low) {
        long versioned = (high & ~0xF000L) | 0x4000L;
        Uuid id = new Uuid(versioned, (low & 0x3FFF_FFFF_FFFF_FFFFL) | 0x8000_0000_0000_0000L);
        return id.toString().startsWith("-")
                ? new Uuid(versioned & Long.MAX_VALUE, id.getLeastSignificantBits())
                : id;
    }
}
