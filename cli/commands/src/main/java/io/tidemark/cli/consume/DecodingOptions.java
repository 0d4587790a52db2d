package io.tidemark.cli.consume;

import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.PayloadDecoder;
import io.tidemark.common.admin.registry.RegistryClient;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@link ConsumeCommand} for records with schemas. Each of them switches decoding on. */
public final class DecodingOptions {

    @Mixin
    RegistryOption registry;

    @Option(names = "--decode", description = "Print keys and values that have a schema (Avro, Protobuf, JSON Schema) as JSON. --registry implies it.")
    private boolean decode;

    @Option(names = "--decode-only", paramLabel = "PART", description = "Decode only the key, or only the value.")
    private @Nullable RecordPart only;

    @Option(names = "--keep-undecodable", description = "Decode, but print what cannot be decoded as it is, with a warning, instead of stopping there.")
    private boolean keepsUndecodable;

    /** Returns a client of the registry; null if nothing is to be decoded. */
    public @Nullable RegistryClient open(ConnectionOptions cluster) throws CommandException {
        return decode || only != null || keepsUndecodable || registry.isGiven() ? registry.open(cluster)
                : null;
    }

    public DecodingPrinters printers(RegistryClient client, String topic, PrintWriter err) {
        Map<RecordPart, PayloadDecoder> decoders = new EnumMap<>(RecordPart.class);
        for (RecordPart part : only == null ? EnumSet.allOf(RecordPart.class) : EnumSet.of(only))
            decoders.put(part, new PayloadDecoder(client, topic, part));
        return new DecodingPrinters(decoders, keepsUndecodable, err);
    }
}
