package io.tidemark.deploy.tier;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageKeys;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ObjectStores;
import io.tidemark.replication.s3.S3Connection;
import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Opens the remote storage that a cluster's brokers use, with the credentials of this process. */
final class StoreOptions {
    @Option(names = "--url", paramLabel = "URL", description = "The URL of the store, if it differs on this machine from the brokers' "
            + "remote.log.storage.url.")
    private @Nullable String url;

    @Option(names = "--s3-endpoint", paramLabel = "URL", description = "The endpoint of the S3 store, if it differs on this machine from that of the brokers.")
    private @Nullable String endpoint;

    ObjectStore open(ClusterClient cluster) throws CommandException, IOException {
        Node broker = cluster.brokers().iterator().next();
        Config config = cluster.config(ConfigResource.Type.BROKER, broker.idString());
        if (value(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL, null, config).flatMap(each -> each).isEmpty())
            throw new CommandException("Broker " + broker.id() + " has no remote storage: set "
                    + "remote.log.storage.system.enable and remote.log.storage.url on all brokers, and restart them");
        RemoteStorageUrl place = value(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL, url, config)
                .flatMap(each -> each)
                .orElseThrow(() -> new CommandException("--url is empty"));
        S3Connection s3 = new S3Connection(
                value(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_ENDPOINT, endpoint, config)
                        .flatMap(each -> each),
                value(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_REGION, null, config).flatMap(each -> each),
                value(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_PATH_STYLE_ACCESS, null, config).orElse(false));
        return ObjectStores.open(place, s3, OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE);
    }

    /** Returns the value of an option, or else that of the broker. */
    private static <T> Optional<T> value(ConfigKey<T> key, @Nullable String option, Config config)
            throws CommandException {
        ConfigEntry entry = config.get(key.name());
        String text = option != null || entry == null ? option : entry.value();
        if (text == null)
            return Optional.empty();
        return switch (key.parse(text)) {
            case Parsed.Good<T>(T value) -> Optional.of(value);
            case Parsed.Bad<T>(String problem, String _) -> throw new CommandException(problem);
        };
    }
}
