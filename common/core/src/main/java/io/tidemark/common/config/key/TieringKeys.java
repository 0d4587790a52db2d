package io.tidemark.common.config.key;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys for tiered storage. */
public final class TieringKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Tiered storage");

    private static final ValueType<URI> ENDPOINT = new ValueType<>(KafkaType.STRING, Unit.NONE,
            "http://HOST:PORT or https://HOST:PORT", TieringKeys::readEndpoint, URI::toString);

    public static final ConfigKey<Boolean> REMOTE_LOG_STORAGE_SYSTEM_ENABLE = TABLE
            .flag("remote.log.storage.system.enable", false)
            .served().doc("Whether topics may keep old segments in remote storage.");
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
    public static final ConfigKey<String> REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX = TABLE
            .text("remote.log.storage.manager.impl.prefix", "rsm.config.")
            .matching("a text that is not empty", prefix -> !prefix.isEmpty())
            .doc("The prefix of the keys for the remote storage.");
    public static final ConfigKey<String> REMOTE_LOG_METADATA_MANAGER_CLASS_NAME = TABLE
            .text("remote.log.metadata.manager.class.name",
                    "org.apache.kafka.server.log.remote.metadata.storage.TopicBasedRemoteLogMetadataManager")
            .doc("The Java class that keeps the metadata of remote segments in Kafka.");
    public static final ConfigKey<Optional<String>> REMOTE_LOG_METADATA_MANAGER_CLASS_PATH = TABLE
            .optional("remote.log.metadata.manager.class.path", ValueType.TEXT)
            .doc("Where Kafka finds that class.");
    public static final ConfigKey<String> REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX = TABLE
            .text("remote.log.metadata.manager.impl.prefix", "rlmm.config.")
            .matching("a text that is not empty", prefix -> !prefix.isEmpty())
            .doc("The prefix of the keys for that class.");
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
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND = TABLE
            .bytes("remote.log.manager.copy.max.bytes.per.second", Long.MAX_VALUE)
            .atLeast(1).dynamic().served().doc("The maximum bytes per second that a broker uploads.");
    public static final ConfigKey<Long> REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND = TABLE
            .bytes("remote.log.manager.fetch.max.bytes.per.second", Long.MAX_VALUE)
            .atLeast(1).dynamic().served()
            .doc("The maximum bytes per second that a broker reads from remote storage.");
    public static final ConfigKey<Integer> REMOTE_LOG_BACKLOG_MAX_DISK_PERCENT = TABLE
            .count("remote.log.backlog.max.disk.percent", 50)
            .matching("a whole number from 0 to 100", percent -> percent >= 0 && percent <= 100)
            .own().dynamic().served()
            .doc("The share of a disk that segments may take which are beyond their local retention, and wait for their "
                    + "upload.");
    public static final ConfigKey<String> REMOTE_LOG_BACKLOG_POLICY = TABLE
            .text("remote.log.backlog.policy", "refuse")
            .oneOf("refuse", "delete").own().dynamic().served()
            .doc("What leaders with such segments do beyond that share: refuse new records, or delete these segments, whose "
                    + "records are lost then. Leaders of compacted topics always refuse.");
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
    public static final ConfigKey<Long> REMOTE_LIST_OFFSETS_REQUEST_TIMEOUT_MS = TABLE
            .ms("remote.list.offsets.request.timeout.ms", 30_000L)
            .atLeast(1).dynamic().served()
            .doc("How long a lookup by time waits for remote storage, unless the request has a timeout.");
    public static final ConfigKey<Long> LOG_LOCAL_RETENTION_MS = TABLE.ms("log.local.retention.ms", -2L)
            .atLeast(-2).dynamic()
            .served()
            .doc("How long a segment that is in remote storage also stays on disk; -2 means as long as "
                    + "`log.retention.ms` says.");
    public static final ConfigKey<Long> LOG_LOCAL_RETENTION_BYTES = TABLE
            .bytes("log.local.retention.bytes", -2L)
            .atLeast(-2).dynamic()
            .served()
            .doc("How much of a partition that is in remote storage also stays on disk; -2 means as much "
                    + "as `log.retention.bytes` says.");
    public static final ConfigKey<Long> LOG_REMOTE_COPY_LAG_MS = TABLE.ms("log.remote.copy.lag.ms", 0L)
            .atLeast(-1).dynamic().served()
            .doc("The age at which a closed segment is uploaded; -1 means the local retention time.");
    public static final ConfigKey<Long> LOG_REMOTE_COPY_LAG_BYTES = TABLE
            .bytes("log.remote.copy.lag.bytes", -1L)
            .atLeast(-1).dynamic().served()
            .doc("A closed segment is uploaded at the latest when this many newer bytes are on disk; -1 means "
                    + "the local retention size.");
    public static final ConfigKey<Boolean> FOLLOWER_FETCH_LAST_TIERED_OFFSET_ENABLE = TABLE
            .flag("follower.fetch.last.tiered.offset.enable", false)
            .dynamic().doc("Whether a new follower begins with what is not in remote storage yet.");

    private TieringKeys() {}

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
