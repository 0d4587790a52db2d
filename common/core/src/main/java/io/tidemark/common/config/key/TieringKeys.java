package io.tidemark.common.config.key;

/** The keys for tiered storage that the loader, the controller, topic configs or the broker's core use. */
public final class TieringKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Tiered storage");

    public static final ConfigKey<Boolean> REMOTE_LOG_STORAGE_SYSTEM_ENABLE = TABLE
            .flag("remote.log.storage.system.enable", false)
            .served().doc("Whether topics may keep old segments in remote storage.");
    public static final ConfigKey<String> REMOTE_LOG_STORAGE_MANAGER_IMPL_PREFIX = TABLE
            .text("remote.log.storage.manager.impl.prefix", "rsm.config.")
            .matching("a text that is not empty", prefix -> !prefix.isEmpty())
            .doc("The prefix of the keys for the remote storage.");
    public static final ConfigKey<String> REMOTE_LOG_METADATA_MANAGER_IMPL_PREFIX = TABLE
            .text("remote.log.metadata.manager.impl.prefix", "rlmm.config.")
            .matching("a text that is not empty", prefix -> !prefix.isEmpty())
            .doc("The prefix of the keys for that class.");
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
}
