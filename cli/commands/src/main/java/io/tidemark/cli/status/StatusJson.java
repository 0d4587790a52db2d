package io.tidemark.cli.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.cli.health.ClusterDiagnosis;
import io.tidemark.cli.health.HealthFinding;
import io.tidemark.cli.health.ObservedCluster;
import io.tidemark.cli.health.ObservedDirectory;
import io.tidemark.cli.health.ObservedNode;
import io.tidemark.cli.health.ObservedQuorum;
import io.tidemark.cli.health.ObservedQuorum.Led;
import io.tidemark.cli.health.ObservedQuorum.Lost;
import io.tidemark.cli.health.ObservedQuorum.Member;
import io.tidemark.cli.health.ObservedQuorum.Unknown;
import io.tidemark.cli.health.PartitionCondition;
import io.tidemark.common.status.NodeStatusResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the cluster's status as JSON. */
record StatusJson(ObservedCluster cluster, ClusterDiagnosis diagnosis, List<HealthFinding> findings) {
    void write(JsonGenerator json) throws IOException {
        json.writeStringField("cluster", cluster.clusterId());
        json.writeBooleanField("well", HealthFinding.isWell(findings));
        json.writeBooleanField("metadataIsOld", cluster.isMetadataOld());
        json.writeArrayFieldStart("nodes");
        for (ObservedNode each : cluster.nodes())
            write(json, each);
        json.writeEndArray();
        json.writeObjectFieldStart("controllers");
        write(json, cluster.quorum());
        json.writeEndObject();
        json.writeObjectFieldStart("partitions");
        json.writeNumberField("count", cluster.partitions().size());
        for (Map.Entry<PartitionCondition, Integer> each : diagnosis.partitionCounts().entrySet())
            json.writeNumberField(each.getKey().code(), each.getValue());
        json.writeEndObject();
        json.writeStringField("automaticBalance", cluster.automaticBalance().orElse(null));
        FindingOutput.write(json, findings);
        json.writeArrayFieldStart("unread");
        for (String each : cluster.unread())
            json.writeString(each);
        json.writeEndArray();
    }

    private void write(JsonGenerator json, ObservedNode node) throws IOException {
        NodeStatusResponse status = node.status();
        json.writeStartObject();
        json.writeNumberField("node", node.id());
        json.writeStringField("address", node.address());
        json.writeStringField("state", diagnosis.brokers().get(node.id()).condition().toString());
        json.writeStringField("version", status == null ? null : status.getVersion());
        writeNumber(json, "uptimeMs", status == null ? null : (Long) status.getUptimeMs());
        json.writeArrayFieldStart("directories");
        for (ObservedDirectory each : node.directories()) {
            json.writeStartObject();
            json.writeStringField("path", each.path());
            writeNumber(json, "totalBytes", each.totalBytes() < 0 ? null : (Long) each.totalBytes());
            writeNumber(json, "usableBytes", each.usableBytes() < 0 ? null : (Long) each.usableBytes());
            json.writeStringField("failure", each.failure());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private void write(JsonGenerator json, ObservedQuorum quorum) throws IOException {
        switch (quorum) {
            case Led led -> {
                json.writeBooleanField("majority", true);
                json.writeNumberField("active", led.leaderId());
                json.writeNumberField("mayFail", diagnosis.controllersThatMayFail(led));
                write(json, "voters", led.voters());
                write(json, "observers", led.observers());
            }
            case Lost(Long silentMs, List<Integer> voters) -> {
                json.writeBooleanField("majority", false);
                writeNumber(json, "silentMs", silentMs);
                json.writeArrayFieldStart("voterIds");
                for (int id : voters)
                    json.writeNumber(id);
                json.writeEndArray();
            }
            case Unknown(String reason, _) -> json.writeStringField("unknownBecause", reason);
        }
    }

    private static void write(JsonGenerator json, String field, List<Member> members) throws IOException {
        json.writeArrayFieldStart(field);
        for (Member each : members) {
            json.writeStartObject();
            json.writeNumberField("node", each.id());
            json.writeStringField("address", each.address());
            json.writeNumberField("lag", each.lag());
            json.writeBooleanField("inContact", each.isInContact());
            writeNumber(json, "silentMs", each.silentMs());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void writeNumber(JsonGenerator json, String name, @Nullable Long number) throws IOException {
        if (number == null)
            json.writeNullField(name);
        else
            json.writeNumberField(name, number);
    }
}
