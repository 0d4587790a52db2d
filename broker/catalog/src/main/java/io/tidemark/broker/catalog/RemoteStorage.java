package io.tidemark.broker.catalog;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.CompactionKeys;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ThreadKeys;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.replication.objectstore.LazyStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageKeys;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.partition.ReplicaContext;
import io.tidemark.replication.s3.ObjectStores;
import io.tidemark.replication.s3.S3Connection;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.tier.CacheFiles;
import io.tidemark.replication.tier.RemoteReads;
import io.tidemark.replication.tier.ShardTier;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The remote storage of this node (KIP-405): the store, and the threads that wait for it. Thread-safe.
 *
 * <p>Uploads and downloads have threads of their own, so that a store that hangs delays neither the logs on the local
 * disks nor, with uploads, the readers.
 */
public final class RemoteStorage implements MetricSource {
    /** The directory for downloaded records in the first log directory. Kafka ignores one of this name. */
    static final String CACHE = "remote-log-index-cache";
    private static final Logger LOG = LoggerFactory.getLogger(RemoteStorage.class);
    private static final int UPLOADS = 10;
    private static final int DOWNLOADS = 8;
    private static final int COMPACTIONS = 1;
    private static final int MAX_WAITING = 10_000;
    private static final int CLOSE_MS = 2_000;

    private final NodeConfig config;
    private final MetadataCache images;
    private final Clock clock;
    private final Randomness randomness;
    private final RemoteReads.Settings reads;
    private final BackgroundCopyThrottle copies;
    private final BackgroundCopyThrottle compactions;
    private final BoundedPool uploads;
    private final BoundedPool downloads;
    private final StoreRegistration writer;

    private RemoteStorage(NodeConfig config, MetadataCache images, Disk disk, Clock clock,
            Randomness randomness,
            FaultHandler faults,
            LazyStore.Opener opener) {
        this.config = config;
        this.images = images;
        this.clock = clock;
        this.randomness = randomness;
        this.uploads = new BoundedPool("remote-copy", UPLOADS, MAX_WAITING, faults);
        this.downloads = new BoundedPool("remote-read", DOWNLOADS, MAX_WAITING, faults);
        this.copies = new BackgroundCopyThrottle(
                () -> setting(RemoteStorageKeys.REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE),
                () -> setting(RemoteStorageKeys.REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND),
                clock.monotonicNanos());
        this.compactions = new BackgroundCopyThrottle(COMPACTIONS, () -> Long.MAX_VALUE,
                clock.monotonicNanos());
        this.reads = new RemoteReads.Settings(new LazyStore(opener), new StoreHealth(clock), downloads,
                new CacheFiles(disk, cache(config)),
                () -> setting(RemoteStorageKeys.REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES)
                        / config.get(ThreadKeys.NUM_SHARDS),
                new BackgroundCopyThrottle(1,
                        () -> setting(RemoteStorageKeys.REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND),
                        clock.monotonicNanos()));
        this.writer = new StoreRegistration(new Catalog(store()), new WriterFiles(disk, config.logDirs()),
                images,
                clock, randomness, intervalMs());
    }

    private <T> T setting(ConfigKey<T> key) {
        return images.settings().setForBroker(key).orElseGet(() -> config.get(key));
    }

    private static Path cache(NodeConfig config) {
        return config.logDirs().getFirst().resolve(CACHE);
    }

    /** Returns the remote storage that the configuration names, if there is one. */
    public static Optional<RemoteStorage> of(NodeConfig config, MetadataCache images, Disk disk, Clock clock,
            Randomness randomness,
            FaultHandler faults) {
        if (!config.get(TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE))
            return Optional.empty();
        Optional<RemoteStorageUrl> url = config.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL);
        if (url.isEmpty()) {
            LOG.warn("{} is true, but no remote storage is configured: set {}",
                    TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE, RemoteStorageKeys.REMOTE_LOG_STORAGE_URL);
            return Optional.empty();
        }
        return Optional.of(new RemoteStorage(config, images, disk, clock, randomness, faults, () -> {
            disk.createDirectories(cache(config));
            return ObjectStores.open(url.get(), s3(config), disk, clock, randomness);
        }));
    }

    static S3Connection s3(NodeConfig config) {
        return new S3Connection(config.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_ENDPOINT),
                config.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_REGION),
                config.get(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_PATH_STYLE_ACCESS));
    }

    /** Adds the remote storage to the context of the replicas of a shard. */
    public ReplicaContext extend(ReplicaContext context, int shard) {
        return context.with(
                new ShardTier(clock, randomness, store(), writer, transfers(context.shard()), copies,
                        compactions,
                        () -> setting(CompactionKeys.LOG_CLEANER_DEDUPE_BUFFER_SIZE),
                        new RemoteReads(context.shard(), clock, reads), intervalMs()));
    }

    public ObjectStore store() {
        return reads.store();
    }

    public StoreRegistration writer() {
        return writer;
    }

    public StoreHealth health() {
        return reads.health();
    }

    /** Returns the threads for work of a shard that writes into the store. */
    public Transfers transfers(Shard shard) {
        return new Transfers(shard, uploads, health());
    }

    /** How often something is looked for that must be uploaded or deleted, in milliseconds. */
    public long intervalMs() {
        return config.get(RemoteStorageKeys.REMOTE_LOG_MANAGER_TASK_INTERVAL_MS);
    }

    @Override
    public void addTo(MetricPage page) {
        StoreHealth health = health();
        page.counter("kafka_server_brokertopicmetrics_remotecopybytes_total",
                "Bytes copied to remote storage.")
                .add(health.copiedBytes());
        page.counter("kafka_server_brokertopicmetrics_remotefetchbytes_total",
                "Bytes read from remote storage.")
                .add(health.fetchedBytes());
        page.gauge("kafka_server_brokertopicmetrics_remotecopylagbytes",
                "Bytes of closed segments that the leaders have not copied to remote storage yet.")
                .add(health.pendingBytes());
        page.counter("tidemark_remote_storage_failures_total", "Requests to remote storage that failed.")
                .add(health.failures());
        page.gauge("tidemark_remote_storage_damaged_segments",
                "Segments in remote storage that the leaders have found missing or damaged.")
                .add(health.damagedSegments());
        page.gauge("tidemark_remote_storage_up", "Whether the last request to remote storage was successful.")
                .add(health.outage() == null ? 1 : 0);
    }

    /** Ends the transfers, or leaves those that take long. */
    public void close() throws InterruptedException {
        uploads.close(CLOSE_MS);
        downloads.close(CLOSE_MS);
        reads.store().close();
    }
}
