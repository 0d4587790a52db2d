package io.tidemark.testing.faults.combined;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.cli.verify.workload.RecordShape;
import io.tidemark.testing.faults.combined.ForbiddenWriter.Attempt;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.Machines;
import io.tidemark.testing.faults.machine.PeerCluster;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * Sets up and checks the features of a combined run. One mirror copies the run's topics, schemas, offsets, ACLs and
 * quotas to the peer, and one copies the topic of the workload mirrored from there. So the cluster under faults is both
 * source and target, and the peer admits and validates records by what it has copied.
 */
public final class CombinedFeatures implements AutoCloseable {
    /** The default length of the clients' values. As Avro, any bytes of that length match {@link #SCHEMA}. */
    private static final int VALUE_BYTES = 100;
    private static final String SCHEMA = """
            {"type":"fixed","name":"Value","size":%d}""".formatted(VALUE_BYTES);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Machines machines;
    private final ClusterEndpoint cluster;
    private final PeerCluster peer;
    private final CheckedMirror outbound;
    private final CheckedMirror inbound;
    private final List<ForbiddenWriter> writers = new ArrayList<>();

    /** @param topics those that the cluster under faults has */
    public CombinedFeatures(Machines machines, List<NewTopic> topics) {
        this.machines = machines;
        cluster = machines.endpoint();
        peer = machines.peer();
        outbound = new CheckedMirror("outbound", machines, cluster, peer.endpoint(), topics);
        inbound = new CheckedMirror("inbound", machines, peer.endpoint(), cluster,
                List.of(FaultTopics.atPeer()));
    }

    /** Prepares both clusters for the clients, and returns the GUID of the schema that their records must name. */
    public UUID start() throws Exception {
        peer.servers().startAll();
        UserRights.addUsers(cluster);
        UserRights.addUsers(peer.endpoint());
        UserRights.addAclsAndQuotas(cluster);
        // The copied ACLs do not open the topic that the peer has of its own.
        UserRights.addAclsAndQuotas(peer.endpoint());
        UUID schema = registerSchema(FaultTopics.MIRRORED);
        for (NewTopic each : outbound.topics())
            registerSchema(each.name());
        outbound.create("--topics", "faults-.*|_schemas", "--exclude-topics", FaultTopics.MIRRORED);
        peer.endpoint().createTopics(inbound.topics());
        inbound.create("--topics", FaultTopics.MIRRORED, "--groups", "", "--copy-access", "false");
        for (Attempt each : forbiddenWrites(schema))
            writers.add(new ForbiddenWriter(cluster, each));
        return schema;
    }

    private UUID registerSchema(String topic) throws IOException, InterruptedException {
        HttpRequest request = cluster.httpRequest(1, "/subjects/" + topic + "-value/versions")
                .header("Content-Type", "application/json").timeout(ClusterHealth.RECOVERS_WITHIN)
                .POST(HttpRequest.BodyPublishers
                        .ofString(JSON.createObjectNode().put("schema", SCHEMA).toString()))
                .build();
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY).build()) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != HttpURLConnection.HTTP_OK)
                throw new IOException("Failed to register the schema of " + topic + ": " + response.body());
            return UUID.fromString(JSON.readTree(response.body()).path("guid").asText());
        }
    }

    private static List<Attempt> forbiddenWrites(UUID schema) {
        RecordShape valid = new RecordShape(VALUE_BYTES, schema);
        return List.of(
                new Attempt("without the right", ClusterUser.GUEST, FaultTopics.COMBINED, valid,
                        TopicAuthorizationException.class),
                new Attempt("with an unknown schema", ClusterUser.APPLICATION, FaultTopics.COMBINED,
                        new RecordShape(VALUE_BYTES, new UUID(1, 1)), InvalidRecordException.class),
                new Attempt("with a wrong payload", ClusterUser.APPLICATION, FaultTopics.COMBINED,
                        new RecordShape(VALUE_BYTES + 1, schema), InvalidRecordException.class),
                new Attempt("to a read-only copy", ClusterUser.APPLICATION, FaultTopics.MIRRORED, valid,
                        PolicyViolationException.class));
    }

    /** Returns the users that a healthy cluster has throttled recently. */
    public List<String> throttledUsers() throws IOException {
        String listed = machines.outputOf(1,
                cluster.command(ClusterUser.ADMIN, List.of("quotas", "list", "--throttled", "--json")));
        return Arrays.stream(ClusterUser.values()).map(ClusterUser::login)
                .filter(user -> listed.contains("\"" + user + "\"")).toList();
    }

    /**
     * Ends the forbidden writes and the mirrors, once the cluster is healthy and the clients have ended.
     *
     * @param coverage receives headings with their figures
     * @return a sentence for each broken promise
     */
    public List<String> finish(BiConsumer<String, String> coverage) {
        close();
        List<String> findings = new ArrayList<>();
        writers.forEach(each -> each.finding().ifPresent(findings::add));
        coverage.accept("Refused writes",
                writers.stream().map(ForbiddenWriter::totals).collect(Collectors.joining(", ")));
        for (CheckedMirror mirror : List.of(inbound, outbound)) {
            try {
                coverage.accept("Mirror " + mirror.name(), String.format(Locale.ROOT,
                        "%,d records equal their sources", mirror.promoteAndCompare()));
            } catch (IOException | KafkaException e) {
                findings.add("the mirror " + mirror.name() + " has failed: " + e.getMessage());
            }
        }
        return findings;
    }

    @Override
    public void close() {
        writers.forEach(ForbiddenWriter::close);
    }
}
