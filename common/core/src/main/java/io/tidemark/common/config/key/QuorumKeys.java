package io.tidemark.common.config.key;

import java.util.List;
import java.util.Optional;

/** The keys for the controller quorum, the metadata log, and the sessions of brokers. */
public final class QuorumKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Controllers and the quorum");
    private static final int ELECTION_MS = 300;
    private static final int HEARTBEAT_MS = 500;
    private static final int HEARTBEATS_PER_SESSION = 3;

    public static final ConfigKey<List<String>> CONTROLLER_QUORUM_VOTERS = TABLE
            .list("controller.quorum.voters")
            .served()
            .doc("The controllers that vote, as `ID@HOST:PORT` with commas between. A lone controller that "
                    + "has neither this nor `controller.quorum.bootstrap.servers` is its own voter.");
    public static final ConfigKey<List<String>> CONTROLLER_QUORUM_BOOTSTRAP_SERVERS = TABLE
            .list("controller.quorum.bootstrap.servers")
            .served()
            .doc("Some controllers from which the others are discovered, as `HOST:PORT`. Needed if the"
                    + " voters are not listed. New controllers form a cluster if all that are named here are"
                    + " new, and include themselves.");
    public static final ConfigKey<Boolean> CONTROLLER_QUORUM_AUTO_JOIN_ENABLE = TABLE
            .flag("controller.quorum.auto.join.enable", false)
            .served()
            .doc("Whether a controller without a vote adds itself to the voters when it starts, also in place of its"
                    + " own lost disk. A new cluster then forms only once all its voters run.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS = TABLE
            .ms("controller.quorum.election.timeout.ms", ELECTION_MS)
            .atLeast(0).served()
            .changedFrom("1000", "No metadata can change without a leader.")
            .doc("How long a controller waits for the outcome of an election before it starts another."
                    + " The time in which votes are written to disk is added. After the leader's process has ended, a"
                    + " split vote is repeated sooner. Values below 50 count as 50.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_FETCH_TIMEOUT_MS = TABLE
            .ms("controller.quorum.fetch.timeout.ms", ELECTION_MS)
            .atLeast(0).served()
            .changedFrom("2000",
                    "A failed controller should be replaced within half a second, and an unnecessary"
                            + " election takes milliseconds.")
            .doc("How long a controller waits for a heartbeat of the leader before it starts an election."
                    + " It is extended automatically on a busy machine, and slow disks do not delay heartbeats. Raise"
                    + " it, on all controllers, if the network pauses for longer. Values below 50 count as 50.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS = TABLE
            .ms("controller.quorum.election.backoff.max.ms", ELECTION_MS / 2)
            .atLeast(0).served()
            .changedFrom("1000", "It adds to the time without a leader.")
            .doc("The maximum random backoff between two elections, so that candidates do not keep colliding.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS = TABLE
            .ms("controller.quorum.request.timeout.ms", 2_000)
            .atLeast(0).served()
            .doc("The timeout of requests that copy the metadata log to another controller. It grows by up to"
                    + " 10 s while they are slow.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_RETRY_BACKOFF_MS = TABLE
            .ms("controller.quorum.retry.backoff.ms", 20)
            .atLeast(0)
            .doc("The backoff before a failed request to another controller is retried. Here it follows"
                    + " from the election timeout.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_APPEND_LINGER_MS = TABLE
            .ms("controller.quorum.append.linger.ms", 25)
            .atLeast(0)
            .doc("How long the leader may batch records before it writes them to disk. Here it batches"
                    + " only while the previous write is in progress.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_FETCH_MAX_BYTES = TABLE
            .bytes("controller.quorum.fetch.max.bytes", 1_048_576)
            .atLeast(1).served()
            .doc("The maximum bytes of the metadata log in one request to another controller, up to 4"
                    + " MiB; a larger entry is still sent.");
    public static final ConfigKey<Integer> CONTROLLER_QUORUM_FETCH_SNAPSHOT_MAX_BYTES = TABLE
            .bytes("controller.quorum.fetch.snapshot.max.bytes", 1_048_576)
            .atLeast(1).served()
            .doc("The maximum bytes of a snapshot in one response, up to 4 MiB.");
    public static final ConfigKey<Integer> BROKER_HEARTBEAT_INTERVAL_MS = TABLE
            .key("broker.heartbeat.interval.ms", ValueType.integers(Unit.MILLISECONDS))
            .derived("500, or less where the session timeout is below 1500", QuorumKeys::heartbeatForSession)
            .atLeast(1)
            .changedFrom("2000", "An unresponsive broker should be detected within two seconds.")
            .served()
            .doc("How often a broker sends a heartbeat to the active controller.");
    public static final ConfigKey<Integer> BROKER_SESSION_TIMEOUT_MS = TABLE
            .key("broker.session.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .derived("1500, or three heartbeats where those are set to more than 500",
                    QuorumKeys::sessionForHeartbeat)
            .atLeast(1)
            .changedFrom("9000",
                    "The partitions of an unresponsive broker are unavailable until it is fenced.")
            .served()
            .doc("A broker that has sent no heartbeat for this long is fenced, and others take over its"
                    + " partitions. One whose process has ended is fenced at once. Late timers, late heartbeats"
                    + " and congested links add up to 7.5 seconds. The active controller tells its value to the"
                    + " brokers.");
    public static final ConfigKey<Integer> INITIAL_BROKER_REGISTRATION_TIMEOUT_MS = TABLE
            .ms("initial.broker.registration.timeout.ms", 60_000)
            .atLeast(1).served()
            .doc("How long a starting broker tries to register before it exits. A node waits as long for"
                    + " the host of one of its listeners to resolve.");
    public static final ConfigKey<Boolean> CONTROLLED_SHUTDOWN_ENABLE = TABLE
            .flag("controlled.shutdown.enable", true)
            .doc("Whether a broker moves the leadership of its partitions before it stops.");
    public static final ConfigKey<Optional<String>> METADATA_LOG_DIR = TABLE
            .optional("metadata.log.dir", ValueType.TEXT)
            .matching("the path of a directory", dir -> dir.isEmpty() || LogKeys.isPath(dir.get()))
            .served()
            .doc("The directory of the metadata log; the first of `log.dirs` where it is not set.");
    public static final ConfigKey<Integer> METADATA_LOG_SEGMENT_BYTES = TABLE
            .bytes("metadata.log.segment.bytes", 16_777_216)
            .atLeast(8_388_608).served()
            .changedFrom("1073741824",
                    "Only whole segments can be deleted, and a start reads all of them.")
            .doc("The size at which a segment of the metadata log is rolled.");
    public static final ConfigKey<Long> METADATA_LOG_SEGMENT_MS = TABLE
            .ms("metadata.log.segment.ms", 604_800_000L)
            .atLeast(1).served().doc("The age at which a segment of the metadata log is rolled.");
    public static final ConfigKey<Long> METADATA_LOG_MAX_RECORD_BYTES_BETWEEN_SNAPSHOTS = TABLE
            .bytes("metadata.log.max.record.bytes.between.snapshots", 20_971_520L)
            .atLeast(1).served()
            .doc("A snapshot of the metadata is written after this many bytes of new records, and earlier"
                    + " while it is small.");
    public static final ConfigKey<Long> METADATA_LOG_MAX_SNAPSHOT_INTERVAL_MS = TABLE
            .ms("metadata.log.max.snapshot.interval.ms", 3_600_000L)
            .atLeast(0)
            .doc("The maximum time between snapshots, if anything has changed; 0 means only by size.");
    public static final ConfigKey<Long> METADATA_MAX_RETENTION_BYTES = TABLE
            .bytes("metadata.max.retention.bytes", 104_857_600L)
            .atLeast(-1)
            .doc("Snapshots and old metadata segments beyond this size are deleted; -1 means no limit.");
    public static final ConfigKey<Long> METADATA_MAX_RETENTION_MS = TABLE
            .ms("metadata.max.retention.ms", 604_800_000L)
            .atLeast(-1)
            .doc("Snapshots and old metadata segments beyond this age are deleted; -1 means no limit.");
    public static final ConfigKey<Integer> METADATA_MAX_IDLE_INTERVAL_MS = TABLE
            .ms("metadata.max.idle.interval.ms", 500)
            .atLeast(0)
            .doc("How often Kafka's idle controller writes an empty record. Here an idle quorum writes "
                    + "nothing.");

    private QuorumKeys() {}

    private static int heartbeatForSession(ConfigValues values) {
        return values.isSet(BROKER_SESSION_TIMEOUT_MS)
                ? Math.clamp(values.get(BROKER_SESSION_TIMEOUT_MS) / HEARTBEATS_PER_SESSION, 1, HEARTBEAT_MS)
                : HEARTBEAT_MS;
    }

    /**
     * Three heartbeats, so that a file that raises only the heartbeat interval, as Kafka's longer session allows, stays
     * valid.
     */
    private static int sessionForHeartbeat(ConfigValues values) {
        long heartbeatMs = values.isSet(BROKER_HEARTBEAT_INTERVAL_MS)
                ? values.get(BROKER_HEARTBEAT_INTERVAL_MS)
                : HEARTBEAT_MS;
        return Math.clamp(heartbeatMs * HEARTBEATS_PER_SESSION, HEARTBEAT_MS * HEARTBEATS_PER_SESSION,
                Integer.MAX_VALUE);
    }
}
