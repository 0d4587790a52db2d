package io.tidemark.broker.net.activity;

import io.tidemark.common.access.AccessRight;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ClientName;
import io.tidemark.common.status.ConnectionStatus;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** The recent traffic and the last troubles of one connection. */
public final class ConnectionActivity {
    private static final int MAX_NAME_CHARS = 250;
    private static final int MAX_UNACKNOWLEDGED_TOPICS = 256;
    private static final long RATE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long NEVER = Long.MIN_VALUE;

    /** Who is at the other end. */
    public interface ClientFacts {
        KafkaPrincipal principal();

        InetAddress remoteAddress();

        int remotePort();

        String listenerName();

        String library();

        boolean isDelegated();

        /** Whether a broker uses the connection for itself. */
        boolean isBrokerOn(String interBrokerListener);
    }

    /** Learns of each topic whose records a request has read or written; the topic is its id or its name. */
    @FunctionalInterface
    public interface RecordsObserver {
        void onRecords(ApiKeys request, Object topic, ClientFacts client);
    }

    private record DeniedRight(String request, AccessRight missing, long atNanos) {}

    private final ClientFacts client;
    private final Clock clock;
    private final RecordsObserver observer;
    private final long openedNanos;
    private @Nullable ShardClients shard;
    private TopicUses.@Nullable OfClient uses;
    private volatile String clientId = "";
    /** The traffic since {@link #countedNanos}. */
    private long requests;
    private long bytesIn;
    private long bytesOut;
    private long countedNanos;
    private long throttledNanos = NEVER;
    private Errors produceError = Errors.NONE;
    private long produceErrorNanos;
    private volatile @Nullable DeniedRight denied;

    public ConnectionActivity(ClientFacts client, Clock clock, RecordsObserver observer) {
        this.observer = observer;
        this.client = client;
        this.clock = clock;
        openedNanos = clock.monotonicNanos();
        countedNanos = openedNanos;
    }

    public void onOpened(ShardClients all) {
        shard = all;
        all.add(this);
    }

    /** Called when the connection leaves its shard for another one, where it is {@linkplain #onOpened opened} again. */
    public void onLeaving() {
        Objects.requireNonNull(shard).forget(this);
        shard = null;
        uses = null;
    }

    public void onClosed() {
        if (shard != null)
            shard.remove(this, clock.monotonicNanos());
    }

    /** Safe on any thread. */
    public String clientId() {
        return clientId;
    }

    /** Keeps the first id that the client names. */
    public void setClientId(@Nullable String id) {
        if (clientId.isEmpty() && id != null && !id.isEmpty())
            clientId = shorten(id);
    }

    public void onRequest(int bytes, long nowNanos) {
        age(nowNanos);
        requests++;
        bytesIn += bytes;
    }

    public void onResponse(long bytes) {
        bytesOut += bytes;
    }

    /** Halves the counts with each half of the period, so that a steady rate stays and an old one fades. */
    private void age(long nowNanos) {
        if (nowNanos - countedNanos < RATE_NANOS)
            return;
        long halves = (nowNanos - countedNanos) / (RATE_NANOS / 2) - 1;
        int shift = (int) Math.min(halves, Long.SIZE - 1);
        requests >>= shift;
        bytesIn >>= shift;
        bytesOut >>= shift;
        countedNanos += halves * (RATE_NANOS / 2);
    }

    public void onThrottled() {
        throttledNanos = clock.monotonicNanos();
    }

    /** Notes a missing right. Safe on any thread. */
    public void onRefused(String request, AccessRight missing) {
        denied = new DeniedRight(request,
                new AccessRight(missing.operation(), missing.type(), shorten(missing.name())),
                clock.monotonicNanos());
    }

    /** Returns the topics of a write with acks=0, which no response will name. The request itself is too large to keep. */
    public static List<Object> unacknowledgedTopics(ApiMessage request) {
        if (!(request instanceof ProduceRequestData produce) || produce.acks() != 0)
            return List.of();
        List<Object> topics = new ArrayList<>(1);
        for (var topic : produce.topicData()) {
            if (!topic.partitionData().isEmpty() && topics.size() < MAX_UNACKNOWLEDGED_TOPICS)
                topics.add(key(topic.topicId(), shorten(topic.name())));
        }
        return Collections.unmodifiableList(topics);
    }

    /** Notes the topics whose records were written or read. */
    public void onServed(@Nullable ApiMessage message, List<Object> unacknowledgedTopics, long nowNanos) {
        if (message instanceof ProduceResponseData produce) {
            for (var topic : produce.responses())
                onProduced(topic, nowNanos);
        } else if (message instanceof FetchResponseData fetch) {
            for (var topic : fetch.responses()) {
                if (hasRecords(topic.partitions()))
                    use(ApiKeys.FETCH, key(topic.topicId(), topic.topic())).read(nowNanos);
            }
        } else if (message instanceof ShareFetchResponseData fetch) {
            for (var topic : fetch.responses()) {
                if (topic.partitions().stream().anyMatch(each -> !each.acquiredRecords().isEmpty()))
                    use(ApiKeys.SHARE_FETCH, topic.topicId()).read(nowNanos);
            }
        } else if (message == null) {
            for (Object topic : unacknowledgedTopics)
                use(ApiKeys.PRODUCE, topic).wrote(nowNanos);
        }
    }

    private void onProduced(ProduceResponseData.TopicProduceResponse topic, long nowNanos) {
        boolean isWritten = false;
        for (int i = 0; i < topic.partitionResponses().size(); i++) {
            short code = topic.partitionResponses().get(i).errorCode();
            isWritten |= code == Errors.NONE.code();
            if (code != Errors.NONE.code() && code != Errors.NOT_LEADER_OR_FOLLOWER.code()) {
                produceError = Errors.forCode(code);
                produceErrorNanos = nowNanos;
            }
        }
        if (isWritten)
            use(ApiKeys.PRODUCE, key(topic.topicId(), topic.name())).wrote(nowNanos);
    }

    private static boolean hasRecords(List<FetchResponseData.PartitionData> partitions) {
        for (int i = 0; i < partitions.size(); i++) {
            if (FetchResponse.recordsSize(partitions.get(i)) > 0)
                return true;
        }
        return false;
    }

    private static Object key(Uuid id, String name) {
        return id.equals(Uuid.ZERO_UUID) ? name : id;
    }

    private TopicUses.LastUse use(ApiKeys request, Object topic) {
        observer.onRecords(request, topic, client);
        if (uses == null || uses.isForgotten())
            uses = Objects.requireNonNull(shard).uses().of(name());
        return uses.of(topic);
    }

    private ClientName name() {
        return ClientName.newBuilder().setUser(shorten(client.principal().getName()))
                .setAddress(client.remoteAddress().getHostAddress())
                .setClientId(clientId).setSoftware(shorten(client.library())).build();
    }

    /** Names the client in a few words, such as {@code loader (User:etl) from 10.0.0.7}. Safe on any thread. */
    public String label() {
        KafkaPrincipal principal = client.principal();
        String user = principal.equals(KafkaPrincipal.ANONYMOUS) ? ""
                : " (" + shorten(principal.toString()) + ")";
        return (clientId.isEmpty() ? "a client" : clientId) + user + " from "
                + client.remoteAddress().getHostAddress();
    }

    boolean hasFailed() {
        return denied != null || produceError != Errors.NONE;
    }

    public boolean isDelegated() {
        return client.isDelegated();
    }

    public ConnectionStatus describe() {
        DeniedRight last = denied;
        long nowNanos = clock.monotonicNanos();
        age(nowNanos);
        double seconds = Math.max(1, (nowNanos - countedNanos) / 1e9);
        ConnectionStatus.Builder status = ConnectionStatus.newBuilder().setClient(name())
                .setPort(client.remotePort()).setListener(client.listenerName())
                .setAgeMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - openedNanos))
                .setRequestsPerSecond((float) (requests / seconds))
                .setBytesInPerSecond((long) (bytesIn / seconds))
                .setBytesOutPerSecond((long) (bytesOut / seconds));
        if (throttledNanos != NEVER)
            status.setThrottledAgoMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - throttledNanos));
        if (produceError != Errors.NONE)
            status.setProduceError(produceError.name())
                    .setProduceErrorAgoMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - produceErrorNanos));
        if (last != null)
            status.getRefusalBuilder().setRequest(last.request())
                    .setAgoMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - last.atNanos()))
                    .setOperation(last.missing().operation().code())
                    .setResourceType(last.missing().type().code()).setResource(last.missing().name());
        return status.build();
    }

    private static String shorten(String name) {
        return name.length() <= MAX_NAME_CHARS ? name : name.substring(0, MAX_NAME_CHARS);
    }
}
