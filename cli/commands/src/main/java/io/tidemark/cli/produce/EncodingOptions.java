package io.tidemark.cli.produce;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.PayloadEncoder;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.VersionName;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@link ProduceCommand} for records with schemas. */
final class EncodingOptions {

    @Mixin
    RegistryOption registry;

    @Option(names = "--schema", paramLabel = "SUBJECT", description = "Values are JSON; encode them with this subject's schema, such as orders-value.")
    private @Nullable String subject;

    @Option(names = "--schema-version", paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "The version of --schema (default: latest).")
    private int version = VersionName.LATEST;

    @Option(names = "--message", paramLabel = "NAME", description = "The Protobuf message of --schema (default: the first).")
    private @Nullable String message;

    @Option(names = "--key-schema", paramLabel = "SUBJECT", description = "As --schema, for keys.")
    private @Nullable String keySubject;

    @Option(names = "--key-schema-version", paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "The version of --key-schema.")
    private int keyVersion = VersionName.LATEST;

    @Option(names = "--key-message", paramLabel = "NAME", description = "The Protobuf message of --key-schema.")
    private @Nullable String keyMessage;

    /** Returns what is wrong with the options; null if nothing is. */
    @Nullable
    String problem(boolean hasKeys) {
        if (subject == null && (version != VersionName.LATEST || message != null))
            return "--schema-version and --message need --schema";
        if (keySubject == null && (keyVersion != VersionName.LATEST || keyMessage != null))
            return "--key-schema-version and --key-message need --key-schema";
        if (keySubject != null && !hasKeys)
            return "--key-schema needs --key, --key-separator or --json";
        return registry.isGiven() && subject == null && keySubject == null
                ? "--registry needs --schema or --key-schema" : null;
    }

    boolean encodesValues() {
        return subject != null;
    }

    /** Returns a format that encodes the records of another one; that one itself if no schema is named. */
    LineFormat applyTo(LineFormat format, ConnectionOptions cluster) throws CommandException {
        if (subject == null && keySubject == null)
            return format;
        Map<RecordPart, PayloadEncoder> encoders = new EnumMap<>(RecordPart.class);
        try (RegistryClient client = registry.open(cluster)) {
            if (keySubject != null)
                encoders.put(RecordPart.KEY,
                        new PayloadEncoder(client, new VersionName(keySubject, keyVersion), keyMessage));
            if (subject != null)
                encoders.put(RecordPart.VALUE,
                        new PayloadEncoder(client, new VersionName(subject, version), message));
        }
        return new LineFormat.WithSchemas(
                format instanceof LineFormat.Json ? new LineFormat.Json(encoders.keySet()) : format,
                encoders);
    }
}
