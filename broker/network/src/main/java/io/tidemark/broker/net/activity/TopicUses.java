package io.tidemark.broker.net.activity;

import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.ClientName;
import io.tidemark.common.status.TopicClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** When each client of a shard last wrote and read each topic. When it is full, it forgets the older half. */
public final class TopicUses {
    static final int MAX_USES = 4_096;
    private static final long NEVER = Long.MIN_VALUE;

    static final class LastUse {
        private long wroteNanos = NEVER;
        private long readNanos = NEVER;

        void wrote(long nowNanos) {
            wroteNanos = nowNanos;
        }

        void read(long nowNanos) {
            readNanos = nowNanos;
        }

        private long latest() {
            return Math.max(wroteNanos, readNanos);
        }
    }

    /** The topics of one client, shared by its connections. */
    public final class OfClient {
        private final ClientName name;
        /** By id or by name, as the version of the request has it. */
        private Map<Object, LastUse> topics = HashMap.newHashMap(1);

        private OfClient(ClientName name) {
            this.name = name;
        }

        boolean isForgotten() {
            return topics.isEmpty();
        }

        LastUse of(Object topic) {
            LastUse use = topics.get(topic);
            if (use != null)
                return use;
            if (count == MAX_USES)
                forgetOlderHalf();
            count++;
            clients.put(name, this);
            return topics.computeIfAbsent(topic, _ -> new LastUse());
        }

        public Stream<TopicClient> describe(TopicImage topic, long nowNanos) {
            return Stream.of(topic.id(), topic.name()).flatMap(key -> Stream.ofNullable(topics.get(key)))
                    .map(use -> {
                        TopicClient.Builder client = TopicClient.newBuilder().setClient(name);
                        if (use.wroteNanos != NEVER)
                            client.setWroteAgoMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - use.wroteNanos));
                        if (use.readNanos != NEVER)
                            client.setReadAgoMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - use.readNanos));
                        return client.build();
                    });
        }
    }

    private final Map<ClientName, OfClient> clients = new HashMap<>();
    private int count;
    private volatile long forgottenNanos = NEVER;

    OfClient of(ClientName name) {
        return clients.computeIfAbsent(name, OfClient::new);
    }

    private void forgetOlderHalf() {
        long median = clients.values().stream().flatMap(each -> each.topics.values().stream())
                .mapToLong(LastUse::latest).sorted().toArray()[count / 2];
        count = 0;
        for (OfClient each : clients.values()) {
            // A map would keep its largest table.
            if (each.topics.values().removeIf(use -> use.latest() <= median))
                each.topics = new HashMap<>(each.topics);
            count += each.topics.size();
        }
        clients.values().removeIf(OfClient::isForgotten);
        forgottenNanos = median;
    }

    public Collection<OfClient> clients() {
        return clients.values();
    }

    /** Returns for how long nothing was forgotten. Safe on any thread. */
    public long rememberedMs(long nowNanos) {
        return forgottenNanos == NEVER ? Long.MAX_VALUE
                : TimeUnit.NANOSECONDS.toMillis(nowNanos - forgottenNanos);
    }
}
