package io.tidemark.replication.objectstore;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.TieringKeys;
import io.tidemark.common.config.key.Unit;
import io.tidemark.common.config.key.ValueType;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys for the remote storage, and for the transfers to and from it. */
public final class RemoteStorageKeys implements FeatureKeys {
    private static final KeyTable TABLE = KeyTable.ofNode("Tiered storage");
    private static final ValueType<URI> ENDPOINT = new ValueType<>(KafkaType.STRING, Unit.NONE,
            "http://HOST:PORT or https://HOST:PORT", RemoteStorageKeys::readEndpoint, URI::toString);

    static {
        TABLE.include(TieringKeys.REMOTE_LOG_STORAGE_SYSTEM_ENABLE);
    }

    public static final ConfigKey<Optional<RemoteStorageUrl>> REMOTE_LOG_STORAGE_URL = TABLE
            .optional("remote.log.storage.url", RemoteStorageUrl.TYPE).own()
            .served()
            .doc("Where old segments are kept: a bucket of any store with S3's API, or a directory that all brokers "
                    + "see, such as one on NFS.");
    public static final ConfigKey<Optional<URI>> REMOTE_LOG_STORAGE_S3_ENDPOINT = TABLE
            .optional("remote.log.storage.s3.endpoint", ENDPOINT).own().served()
            .doc("The address of an S3 store other than Amazon's.");
    public static final ConfigKey<Optional<String>> REMOTE_LOG_STORAGE_S3_REGION = TABLE
            .optional("remote.log.storage.s3.region", ValueType.TEXT)
            .matching("the name of a region, such as eu-central-1",
                    region -> region.isEmpty() || region.get().matches("[A-Za-z0-9-]{1,64}"))
            .own().served()
            .doc("The region of the bucket. Without it, what the environment of the node says, as for Amazon's tools.");
    public static final ConfigKey<Boolean> REMOTE_LOG_STORAGE_S3_PATH_STYLE_ACCESS = TABLE
            .flag("remote.log.storage.s3.path.style.access", false).own().served()
            .doc("Whether the name of the bucket is in the path of a request, and not in the name of the host. Most "
                    + "stores other than Amazon's need it.");
    public static final ConfigKey<Optional<String>> REMOTE_LOG_STORAGE_MANAGER_CLASS_NAME = TABLE
            .optional("remote.log.storage.manager.class.name", ValueType.TEXT)
            .doc("The Java class that stores segments in Kafka.");
    public static final ConfigKey<Optional<String>> REMOTE_LOG_STORAGE_MANAGER_CLASS_PATH = TABLE
            .optional("remote.log.storage.manager.class.path", ValueType.TEXT)
            .doc("Where Kafka finds that class.");

    static {
        TABLE.include(TieringKeys.REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX);
    }

    public static final ConfigKey<String> REMOTE_LOG_METADATA_MANAGER_CLASS_NAME = TABLE
            .text("remote.log.metadata.manager.class.name",
                    "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager")
            .doc("The Java class that keeps the metadata of remote segments in Kafka.");
    public static final ConfigKey<Optional<String>> REMOTE_LOG_METADATA_MANAGER_CLASS_PATH = TABLE
            .optional("remote.log.metadata.manager.class.path", ValueType.TEXT)
            .doc("Where Kafka finds that class.");

    static {
        TABLE.include(TieringKeys.REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX);
    }

    public static final ConfigKey<Optional<String>> REMOTE_LOG_METADATA_MANAGER_LISTENER_NAME = TABLE
            .optional("remote.log.metadata.manager.listener.name", ValueType.TEXT)
            .doc("The listener on which that class reaches the brokers.");
    public static final ConfigKey<Integer> REMOTE_LOG_METADATA_CUSTOM_METADATA_MAX_BYTES = TABLE
            .bytes("remote.log.metadata.custom.metadata.max.bytes", 128)
            .atLeast(0).doc("The maximum size of the custom metadata of a remote segment.");
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_TASK_INTERVAL_MS = TABLE
            .ms("remote.log.manager.task.interval.ms", 30_000L)
            .atLeast(1).served().doc("How often the broker checks for segments to upload or delete.");
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE = TABLE
            .count("remote.log.manager.copier.thread.pool.size", 10)
            .atLeast(1).dynamic().served().doc("How many uploads run at once.");
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE = TABLE
            .count("remote.log.manager.expiration.thread.pool.size", 10)
            .atLeast(1).dynamic().doc("How many deletions in remote storage run at once.");
    public static final ConfigKey<Integer> REMOTE_LOG_MANAGER_FOLLOWER_THREAD_POOL_SIZE = TABLE
            .count("remote.log.manager.follower.thread.pool.size", 2)
            .atLeast(1).dynamic()
            .doc("The threads on which Kafka's followers look up what is in remote storage.");
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND = TABLE
            .bytes("remote.log.manager.copy.max.bytes.per.second", Long.MAX_VALUE)
            .atLeast(1).dynamic().served().doc("The maximum bytes per second that a broker uploads.");
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND = TABLE
            .bytes("remote.log.manager.fetch.max.bytes.per.second", Long.MAX_VALUE)
            .atLeast(1).dynamic().served()
            .doc("The maximum bytes per second that a broker reads from remote storage.");

    static {
        TABLE.include(TieringKeys.REMOTE_LOG_BACKLOG_MAX_DISK_PERCENT, TieringKeys.REMOTE_LOG_BACKLOG_POLICY);
    }

    public static final ConfigKey<Integer> REMOTE_LOG_READER_THREADS = TABLE
            .count("remote.log.reader.threads", 10)
            .atLeast(1).dynamic().doc("How many reads from remote storage run at once.");
    public static final ConfigKey<Integer> REMOTE_LOG_READER_MAX_PENDING_TASKS = TABLE
            .count("remote.log.reader.max.pending.tasks", 100)
            .atLeast(1).doc("How many reads from remote storage may wait.");
    public static final ConfigKey<Long> REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES = TABLE
            .bytes("remote.log.index.file.cache.total.size.bytes", 1_073_741_824L)
            .atLeast(1).dynamic().served()
            .doc("How many bytes of remote segments are kept on disk for consumers.");
    public static final ConfigKey<Integer> REMOTE_FETCH_MAX_WAIT_MS = TABLE
            .ms("remote.fetch.max.wait.ms", 500)
            .atLeast(1).dynamic().doc("How long a consumer's fetch waits for remote storage.");

    static {
        TABLE.include(TieringKeys.REMOTE_LIST_OFFSETS_REQUEST_TIMEOUT_MS, TieringKeys.LOG_LOCAL_RETENTION_MS,
                TieringKeys.LOG_LOCAL_RETENTION_BYTES, TieringKeys.LOG_REMOTE_COPY_LAG_MS,
                TieringKeys.LOG_REMOTE_COPY_LAG_BYTES, TieringKeys.FOLLOWER_FETCH_LAST_TIERED_OFFSET_ENABLE);
    }

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }

    private static @Nullable URI readEndpoint(String text) {
        try {
            URI uri = new URI(text);
            boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            boolean isBare = uri.getUserInfo() == null && uri.getQuery() == null && uri.getFragment() == null;
            return isHttp && isBare && uri.getHost() != null && uri.getPath().matches("/?") ? uri : null;
        } catch (URISyntaxException invalid) {
            return null;
        }
    }
}
