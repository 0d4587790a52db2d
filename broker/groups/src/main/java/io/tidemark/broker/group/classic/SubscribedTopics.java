package io.tidemark.broker.group.classic;

import java.util.HashSet;
import java.util.Set;

/** Caches the topics that a group's members subscribe to; reads them again after the members have changed. */
final class SubscribedTopics {
    private final Set<String> topics = new HashSet<>();
    private boolean isReadable;
    private long readAtChange = -1;

    /** Whether a member subscribes to the topic; true also if a subscription is unreadable. */
    boolean has(String topic, ClassicGroup group) {
        if (readAtChange != group.members().changes())
            read(group);
        return !isReadable || topics.contains(topic);
    }

    private void read(ClassicGroup group) {
        readAtChange = group.members().changes();
        topics.clear();
        isReadable = group.protocolType().equals(Subscription.CONSUMER);
        for (Member member : group.members().all()) {
            Set<String> read = isReadable ? Subscription.topics(group.subscription(member)) : null;
            if (read == null) {
                isReadable = false;
                return;
            }
            topics.addAll(read);
        }
    }
}
