package io.tidemark.broker.catalog;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.TopicSettings;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ReplacedLeaderException;
import io.tidemark.replication.objectstore.StoreWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ties this broker's disks to one store. The disks remember the store's identity, which an empty mount point or a wrong
 * prefix lacks. The store has a {@link WriterLease} of these disks, whose generation the broker advances in each interval,
 * on its disks first. A copy of the disks therefore finds a lease that it has not written, and writes nothing. While the
 * original is stopped the lease does not advance, so a broker that {@link OriginFiles} show to be a copy also needs an
 * operator's grant.
 *
 * <p>Thread-safe. The methods that block run on I/O threads, which take turns at renewing.
 */
public final class StoreRegistration implements StoreWriter {
    private static final Logger LOG = LoggerFactory.getLogger(StoreRegistration.class);

    /** The metadata when this process was registered in its cluster. */
    private record Start(ClusterImage image, TopicSettings settings) {}

    /**
     * Why the broker only reads.
     *
     * @param needsGrant whether its disks are a copy, which writes only with a {@link Catalog#grant}
     * @param leaseRunId the process in the store's lease if no other copy of the disks has written since; else empty
     */
    public record Refusal(String reason, boolean needsGrant, String leaseRunId) {}

    private final Catalog catalog;
    private final WriterFiles files;
    private final OriginFiles origin;
    private final MetadataCache images;
    private final Clock clock;
    private final long intervalMs;
    private final String runId;
    private volatile @Nullable Start start;
    private volatile WriterState state = WriterState.unbound(false);
    private volatile boolean isRegistered;
    private volatile @Nullable Refusal refusal;
    private volatile @Nullable String evidenceOfCopy;
    private boolean isLoaded;
    private boolean hasProbed;

    public StoreRegistration(Catalog catalog, WriterFiles files, MetadataCache images, Clock clock,
            Randomness randomness, long intervalMs) {
        this.catalog = catalog;
        this.files = files;
        this.origin = new OriginFiles(files.disk(), files.directories());
        this.images = images;
        this.clock = clock;
        this.intervalMs = intervalMs;
        this.runId = Catalog.randomId(randomness);
    }

    /** Notes the present metadata, which is the first that has this process as a broker. Does not block. */
    void started() {
        start = new Start(images.get(), images.settings());
    }

    /** The id of this broker's disks in the store; empty until it is registered. */
    String writerId() {
        return state.writerId();
    }

    /** The id of this process in its lease and its claims. */
    public String runId() {
        return runId;
    }

    /** Why the last check has found that this broker must not write; null if it has not. */
    public @Nullable Refusal refusal() {
        return refusal;
    }

    private static boolean hasTopicWith(ConfigKey<Boolean> key, ClusterImage image, TopicSettings settings) {
        return image.topics().all().stream().anyMatch(each -> settings.of(each.name()).get(key))
                || image.deletions().keptById().values().stream()
                        .anyMatch(each -> settings.of(each).get(key));
    }

    // ---- renewing

    /** Renews the lease, unless the broker has no use for the store yet; returns whether it has. */
    synchronized boolean renewIfInUse() throws IOException {
        load();
        boolean isInUse = isRegistered || state.isBound()
                || hasTopicWith(TopicKeys.REMOTE_STORAGE_ENABLE, images.get(), images.settings());
        if (isInUse)
            renew();
        else if (!hasProbed && hasOtherBrokers())
            probe();
        return isInUse;
    }

    /** Runs before any topic uses the store, so that the first one need not wait for the other brokers. */
    private void probe() throws IOException {
        if (catalog.identity().isEmpty())
            catalog.putProbe(images.get().clusterId(), images.brokerId());
        hasProbed = true;
    }

    private boolean hasOtherBrokers() {
        return images.get().brokers().all().stream().anyMatch(each -> each.id() != images.brokerId());
    }

    private synchronized void register() throws IOException {
        load();
        if (!isRegistered)
            renew();
    }

    /** A broker that starts while no topic uses the store is free to use another one. */
    private void load() throws IOException {
        if (!isLoaded) {
            state = files.read().orElse(state);
            evidenceOfCopy = origin.evidenceOfCopy().orElse(null);
            if (evidenceOfCopy == null)
                origin.record();
        }
        isLoaded = true;
        Start first = start;
        if (first != null && !isRegistered
                && !hasTopicWith(TopicKeys.REMOTE_STORAGE_ENABLE, first.image, first.settings)
                && !(state.isBound()
                        && hasTopicWith(TopicKeys.REMOTE_LOG_DELETE_ON_DISABLE, first.image,
                                first.settings))) {
            state = WriterState.unbound(true);
            files.write(state);
        }
        if (first != null)
            start = null;
    }

    private void renew() throws IOException {
        Optional<WriterLease> stored = check();
        WriterState current = isRegistered ? state : state.on(files.mounts(), clock.wallMs());
        WriterState next = current.next(identify(), runId, stored.map(WriterLease::runId).orElse(""));
        try {
            files.write(next);
            state = next;
        } catch (IOException e) {
            // Uploads must go on: they are what frees a full disk.
            if (!isRegistered)
                throw e;
            LOG.debug("Failed to advance the generation of the lease", e);
        }
        catalog.put(Catalog.leaseOf(state.writerId()),
                new WriterLease(JsonObject.FORMAT, images.get().clusterId(), images.brokerId(),
                        incarnationOf(images.brokerId()), runId, state.generation(), clock.wallMs(),
                        intervalMs));
        isRegistered = true;
    }

    /** Returns the identity of the store, which gets one if it is known to be the right store. */
    private String identify() throws IOException {
        Optional<String> storeId = catalog.identity();
        if (storeId.isPresent())
            return storeId.get();
        if (state.isBound())
            return catalog.initialize(state.storeId());
        if (!catalog.isUnused() || (isShared() && state.mayInitialize()))
            return catalog.initialize(runId);
        throw new IOException("The store at remote.log.storage.url is empty, "
                + (state.mayInitialize() ? "and no other broker of this cluster has reached it"
                        : "although topics of this cluster use remote storage")
                + ": mount its file system, or correct the URL. If it is the right one, run"
                + " 'tidemark tier repair --init'.");
    }

    /** An empty mount point looks like a new store, but no other broker has been there. Leaves a probe for the others. */
    private boolean isShared() throws IOException {
        if (!hasOtherBrokers())
            return true;
        catalog.putProbe(images.get().clusterId(), images.brokerId());
        return catalog.hasOtherProbe(images.get().clusterId(), images.brokerId());
    }

    /** Returns the lease of these disks. Fails unless the broker may write. */
    private Optional<WriterLease> check() throws IOException {
        Optional<WriterLease> lease = state.isBound() ? ownLease() : Optional.empty();
        String evidence = evidenceOfCopy;
        if (evidence != null)
            requireGrant(evidence, lease.map(WriterLease::runId).orElse(""));
        if (refusal != null)
            LOG.info("This broker writes to the remote storage again");
        refusal = null;
        return lease;
    }

    private void requireGrant(String evidence, String leaseRunId) throws IOException {
        if (!catalog.store().exists(Catalog.grantOf(runId)))
            throw refuse(
                    "the broker's log directories are a copy, or have moved: " + evidence
                            + ". If the original is gone for"
                            + " good, or the store is a copy too, run 'tidemark tier repair --take-over'",
                    leaseRunId);
        origin.record();
        evidenceOfCopy = null;
        catalog.store().delete(List.of(Catalog.grantOf(runId)));
    }

    /** Fails if the store is another one, or if a copy of the disks has used it. */
    private Optional<WriterLease> ownLease() throws IOException {
        Optional<WriterLease> lease = catalog.lease(state.writerId());
        if (lease.isPresent() && !state.hasWritten(lease.get()))
            throw refuse("another copy of the disks of broker " + lease.get().brokerId()
                    + " has used the remote storage since these did. Give a trial cluster a copy of the store; if the"
                    + " other copy is gone for good, run 'tidemark tier repair --take-over'", "");
        if (lease.isEmpty() && catalog.identity().filter(state.storeId()::equals).isEmpty())
            throw new IOException(
                    "The store at remote.log.storage.url is not the one that this broker has used (id "
                            + state.storeId()
                            + "): mount its file system, or correct the URL. If that store is gone for good,"
                            + " delete " + WriterFiles.NAME
                            + " in the log directories, and restart the broker.");
        return lease;
    }

    private ReplacedLeaderException refuse(String reason, String leaseRunId) {
        if (refusal == null)
            LOG.error("This broker only reads from the remote storage: {}", reason);
        refusal = new Refusal(reason, evidenceOfCopy != null, leaseRunId);
        return new ReplacedLeaderException(reason);
    }

    private String incarnationOf(int brokerId) {
        BrokerImage broker = images.get().brokers().broker(brokerId);
        return broker == null ? "" : broker.incarnationId().toString();
    }

    // ---- the writer

    @Override
    public Token verify() throws IOException {
        if (isRegistered)
            check();
        else
            register();
        return new Token(images.get().clusterId(), state.writerId(), runId);
    }

    @Override
    public void requireNotReplaced() throws ReplacedLeaderException {
        Refusal last = refusal;
        if (last != null)
            throw new ReplacedLeaderException(last.reason);
    }

    @Override
    public long mayBeCopyUntilMs() {
        return state.mayBeCopyUntilMs();
    }

    @Override
    public boolean isOwn(Token token) {
        return state.hasRun(token.runId());
    }

    /** Of the same cluster id, that is a broker that runs, and whose process the metadata does not have. */
    @Override
    public boolean isOfAnotherCluster(Token token) throws IOException {
        if (!token.clusterId().equals(images.get().clusterId()))
            return true;
        return !token.writerId().equals(state.writerId()) && catalog.lease(token.writerId())
                .filter(lease -> lease.remainingMs(clock.wallMs()) > 0)
                .filter(lease -> !lease.incarnationId().equals(incarnationOf(lease.brokerId()))).isPresent();
    }
}
