package io.tidemark.broker.audit;

import io.tidemark.broker.net.activity.ConnectionActivity.ClientFacts;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditEvent;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditLimits;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.sasl.Objection;
import java.net.InetAddress;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Takes the events of this node, limits those that clients can repeat, and queues each for its partition. An event that
 * finds no room is counted, and the count becomes an event. Safe on any thread.
 */
public final class AuditRecorder implements ClientAudit {
    /** The most logins and accesses that are remembered. Beyond that, the interval ends early. */
    static final int MAX_REMEMBERED = 20_000;

    /** What makes two logins or accesses the same. */
    private record Access(Object user, String action, Object target) {}

    private final int nodeId;
    private final String interBrokerListener;
    private final Clock clock;
    /** Makes the ids of this process differ from those of all others. */
    private final String idPrefix;
    private final AtomicLong nextNumber = new AtomicLong();
    private final EventQueue changes = new EventQueue(AuditTopic.CHANGES_PARTITION);
    private final EventQueue accesses = new EventQueue(AuditTopic.ACCESS_PARTITION);
    private final EventQueue failures = new EventQueue(AuditTopic.FAILURES_PARTITION);
    private final FloodSummary failed = new FloodSummary(each -> add(failures, each));
    private final FloodSummary doubtful = new FloodSummary(each -> add(changes, each));
    private final Set<Access> remembered = ConcurrentHashMap.newKeySet();
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong reportedLost = new AtomicLong();
    private volatile String clusterId = "";
    private volatile AuditedTopics topics = AuditedTopics.NONE;

    AuditRecorder(int nodeId, String interBrokerListener, Clock clock, Randomness randomness) {
        this.nodeId = nodeId;
        this.interBrokerListener = interBrokerListener;
        this.clock = clock;
        idPrefix = HexFormat.of().toHexDigits(randomness.nextLong()) + "-";
    }

    /** Returns the recorder of a broker; empty without {@code audit.enable}. */
    public static Optional<AuditRecorder> of(NodeConfig config, Clock clock, Randomness randomness) {
        return !config.get(SecurityKeys.AUDIT_ENABLE) ? Optional.empty()
                : Optional.of(
                        new AuditRecorder(config.nodeId(), config.listeners().interBroker(), clock,
                                randomness));
    }

    /** Called on the shard that applies the metadata, before clients can connect. */
    void onDelta(ClusterDelta delta) {
        clusterId = delta.after().clusterId();
        topics = topics.after(delta);
    }

    @Override
    public void record(AuditEntry entry) {
        if (entry.outcome() == Result.UNKNOWN)
            doubtful.add(AuditLimits.NARROW.shorten(entry));
        else if (entry.outcome() != Result.SUCCESS)
            failed.add(AuditLimits.NARROW.shorten(entry));
        else if (entry.kind() == Kind.CHANGE)
            AuditLimits.WIDE.split(entry).forEach(each -> add(changes, each));
        else
            recordOnce(AuditLimits.NARROW.shorten(entry));
    }

    private void recordOnce(AuditEntry entry) {
        if (isFirst(new Access(entry.actor(), entry.action(), entry.resource())))
            add(accesses, entry);
    }

    @Override
    public void onLogin(KafkaPrincipal principal, InetAddress address, String action) {
        if (!principal.equals(KafkaPrincipal.ANONYMOUS) && isFirst(new Access(principal, action, address)))
            add(accesses,
                    access(Kind.LOGIN, AuditActor.of(principal, address), action, AuditResource.CLUSTER));
    }

    @Override
    public void onFailedLogin(Objection objection, InetAddress address, String action) {
        String user = objection.user().isEmpty() ? "" : KafkaPrincipal.USER_TYPE + ":" + objection.user();
        record(AuditEntry.of(Kind.LOGIN, new AuditActor(user, address.getHostAddress()), action,
                AuditResource.CLUSTER).withOutcome(Result.FAILURE, objection.sentence()));
    }

    /** Each fetch and write passes here, so all but the first of an interval cost only two lookups. */
    @Override
    public void onRecords(ApiKeys request, Object topic, ClientFacts client) {
        boolean isWrite = request == ApiKeys.PRODUCE;
        AuditResource audited = (isWrite ? topics.written() : topics.read()).get(topic);
        if (audited == null || client.isBrokerOn(interBrokerListener)
                || !isFirst(new Access(client.principal(), request.name, audited)))
            return;
        add(accesses, access(isWrite ? Kind.WRITE : Kind.READ,
                AuditActor.of(client.principal(), client.remoteAddress()), request.name, audited));
    }

    private static AuditEntry access(Kind kind, AuditActor actor, String action, AuditResource resource) {
        return AuditLimits.NARROW.shorten(AuditEntry.of(kind, actor, action, resource));
    }

    private boolean isFirst(Access access) {
        if (remembered.contains(access))
            return false;
        if (remembered.size() >= MAX_REMEMBERED)
            remembered.clear();
        return remembered.add(access);
    }

    private void add(EventQueue queue, AuditEntry entry) {
        if (!queue.offer(json(entry)))
            lost.addAndGet(entry.count());
    }

    private byte[] json(AuditEntry entry) {
        return AuditJson.write(new AuditEvent(idPrefix + nextNumber.getAndIncrement(), clusterId, nodeId,
                Instant.ofEpochMilli(clock.wallMs()), entry));
    }

    /** Lets each login and access be recorded again. */
    void endInterval() {
        remembered.clear();
    }

    /** Queues the counts of repeated events. */
    void endSummaries() {
        failed.endPeriod();
        doubtful.endPeriod();
    }

    /** Queues the number of events that were lost since the last report, once there is room. On the writers' shard. */
    void reportLosses() {
        long count = unreportedLosses();
        if (count > 0
                && changes.offer(json(AuditEntry.loss(AuditResource.broker(nodeId), count, Result.FAILURE,
                        "The broker had no room for further events."))))
            reportedLost.addAndGet(count);
    }

    private long unreportedLosses() {
        return lost.get() - reportedLost.get();
    }

    List<EventQueue> queues() {
        return List.of(changes, accesses, failures);
    }

    long queued() {
        return queues().stream().mapToLong(EventQueue::size).sum();
    }

    /** Returns how many events the trail would lack without a report, if the node ended now. */
    long unwritten() {
        return queued() + unreportedLosses();
    }

    long lost() {
        return lost.get();
    }

    long summarized() {
        return failed.summarized() + doubtful.summarized();
    }
}
