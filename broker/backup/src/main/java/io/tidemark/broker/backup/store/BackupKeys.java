package io.tidemark.broker.backup.store;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.FeatureKeys;
import io.tidemark.common.config.key.KeyTable;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.ValueType;
import io.tidemark.common.text.ClientPattern;
import io.tidemark.replication.objectstore.RemoteStorageKeys;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The keys of backups. */
public final class BackupKeys implements FeatureKeys {
    private static final int MIN_PASSPHRASE_CHARS = 16;

    private static final KeyTable TABLE = KeyTable.ofNode("Backup");

    public static final ConfigKey<Optional<RemoteStorageUrl>> BACKUP_URL = TABLE
            .optional("backup.url", RemoteStorageUrl.TYPE).own().served()
            .doc("Where restore points are written and read: a bucket of any store with S3's API, or a directory "
                    + "that all brokers see.");
    public static final ConfigKey<Optional<URI>> BACKUP_S3_ENDPOINT = TABLE
            .key("backup.s3.endpoint", RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_ENDPOINT.type())
            .defaultsTo(Optional.empty()).own().served()
            .doc("The address of an S3 store other than Amazon's.");
    public static final ConfigKey<Optional<String>> BACKUP_S3_REGION = TABLE
            .optional("backup.s3.region", ValueType.TEXT)
            .matching("the name of a region, such as eu-central-1",
                    region -> region.isEmpty() || region.get().matches("[A-Za-z0-9-]{1,64}"))
            .own().served()
            .doc("The region of the bucket. Without it, the environment of the node decides, as for Amazon's tools.");
    public static final ConfigKey<Boolean> BACKUP_S3_PATH_STYLE_ACCESS = TABLE
            .flag("backup.s3.path.style.access", false).own().served()
            .doc("Whether the name of the bucket is in the path of a request. Most stores other than Amazon's need it.");
    public static final ConfigKey<Long> BACKUP_INTERVAL_MS = TABLE.ms("backup.interval.ms", 900_000L)
            .atLeast(0).own().served()
            .doc("The time between two restore points. With 0 only `tidemark backup create` makes them.");
    public static final ConfigKey<Long> BACKUP_RETENTION_MS = TABLE.ms("backup.retention.ms", 604_800_000L)
            .atLeast(-1).own().served()
            .doc("How far back a restore can go. With -1 the brokers delete nothing from the backup.");
    public static final ConfigKey<Optional<Secret>> BACKUP_PASSPHRASE = TABLE
            .optional("backup.passphrase", ValueType.SECRET)
            .matching("at least " + MIN_PASSPHRASE_CHARS + " characters",
                    text -> text.isEmpty() || text.get().reveal().length() >= MIN_PASSPHRASE_CHARS)
            .own().served()
            .doc("Encrypts users, mirrors and secret configs in restore points. Without it they are left out.");
    public static final ConfigKey<String> BACKUP_EXCLUDE_TOPICS = TABLE.text("backup.exclude.topics", "")
            .matching("a regular expression", BackupKeys::isPattern).own().served()
            .doc("Matches the whole names of the topics that restore points leave out.");
    public static final ConfigKey<Integer> BACKUP_COMMIT_PAUSE_MAX_MS = TABLE
            .ms("backup.commit.pause.max.ms", 1_000)
            .between(10, 10_000).own().served()
            .doc("The longest time for which a restore point delays the commit of a transaction. An attempt that "
                    + "needs longer fails.");
    public static final ConfigKey<Long> BACKUP_UPLOAD_MAX_BYTES_PER_SECOND = TABLE
            .bytes("backup.upload.max.bytes.per.second", Long.MAX_VALUE).atLeast(1).dynamic().own().served()
            .doc("The maximum bytes per second that a broker uploads for restore points.");
    public static final ConfigKey<Long> BACKUP_DOWNLOAD_MAX_BYTES_PER_SECOND = TABLE
            .bytes("backup.download.max.bytes.per.second", Long.MAX_VALUE).atLeast(1).dynamic().own().served()
            .doc("The maximum bytes per second that a broker downloads to restore or verify records.");

    private static boolean isPattern(String text) {
        try {
            ClientPattern.compile(text);
            return true;
        } catch (PatternSyntaxException _) {
            return false;
        }
    }

    @Override
    public List<KeyTable> tables() {
        return List.of(TABLE);
    }
}
