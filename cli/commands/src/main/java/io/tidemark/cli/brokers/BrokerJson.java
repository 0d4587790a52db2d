package io.tidemark.cli.brokers;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.layout.BrokerStorage;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.LogDirDescription;

/** Writes a broker as JSON. What a broker that does not answer would have said is null. */
final class BrokerJson {
    private BrokerJson() {}

    static void write(BrokerSummary broker, JsonGenerator json) throws IOException {
        json.writeNumberField("broker", broker.id());
        json.writeStringField("state", broker.state().name().toLowerCase(Locale.ROOT));
        json.writeStringField("rack", broker.rack());
        json.writeStringField("address", broker.address());
        json.writeNumberField("leaders", broker.leaders());
        json.writeNumberField("replicas", broker.replicas());
        json.writeNumberField("outOfSync", broker.outOfSync().size());
        BrokerStorage storage = broker.storage();
        writeNumber(json, "bytes", storage == null ? OptionalLong.empty() : OptionalLong.of(storage.bytes()));
        writeNumber(json, "usableBytes", storage == null ? OptionalLong.empty() : storage.usableBytes());
    }

    /** Writes the log directories as an array. */
    static void writeDirectories(BrokerSummary broker, JsonGenerator json) throws IOException {
        json.writeArrayFieldStart("directories");
        BrokerStorage storage = broker.storage();
        if (storage != null) {
            for (Map.Entry<String, LogDirDescription> each : storage.directories().entrySet()) {
                json.writeStartObject();
                json.writeStringField("path", each.getKey());
                json.writeBooleanField("failed", each.getValue().error() != null);
                json.writeNumberField("replicas", each.getValue().replicaInfos().size());
                json.writeNumberField("bytes", BrokerStorage.bytes(each.getValue()));
                writeNumber(json, "totalBytes", each.getValue().totalBytes());
                writeNumber(json, "usableBytes", each.getValue().usableBytes());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void writeNumber(JsonGenerator json, String name, OptionalLong number) throws IOException {
        if (number.isPresent())
            json.writeNumberField(name, number.getAsLong());
        else
            json.writeNullField(name);
    }
}
