package io.tidemark.common.admin.cluster;

import io.tidemark.common.access.AccessRight;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.ClientName;
import io.tidemark.common.status.ClientOrder;
import io.tidemark.common.status.ClientsPart;
import io.tidemark.common.status.ClientsRequest;
import io.tidemark.common.status.ClientsResponse;
import io.tidemark.common.status.ConnectionStatus;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RefusedRequest;
import io.tidemark.common.status.TopicClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The clients of all brokers. */
public record ClusterClients(BrokerAnswers<ClientsPart> answers) {
    /** A connection; a line of {@code clients list --json}. */
    public record ConnectionLine(int broker, String user, String address, int port, String listener,
            String clientId, String software, long ageMs, boolean closed,
            long bytesInPerSecond, long bytesOutPerSecond, long requestsPerSecond, List<String> problems) {
        static ConnectionLine of(int broker, ConnectionStatus it) {
            ClientName client = it.getClient();
            return new ConnectionLine(broker, client.getUser(), client.getAddress(), it.getPort(),
                    it.getListener(), client.getClientId(), client.getSoftware(), it.getAgeMs(),
                    it.getClosed(),
                    it.getBytesInPerSecond(), it.getBytesOutPerSecond(),
                    Math.round(it.getRequestsPerSecond()), problemsOf(it));
        }
    }

    public record FailedLoginLine(int broker, String address, long failedAgoMs, String reason) {}

    public record TopicClientLine(String user, String address, String clientId, String software,
            Optional<Long> wroteAgoMs, Optional<Long> readAgoMs) {}

    public static ClusterClients read(ClusterClient cluster, ClientsRequest.Builder request)
            throws CommandException {
        if (!request.getTopic().isEmpty())
            cluster.topic(request.getTopic());
        return new ClusterClients(
                BrokerAnswers.ask(cluster, NodeStatusRequest.newBuilder().setClients(request),
                        ClientsPart.class, ClientsPart::hasClients));
    }

    public List<ConnectionLine> connections() {
        return all(ClientsResponse::getConnectionsList)
                .sorted(Map.Entry.comparingByValue(ClientOrder.TROUBLED_THEN_BUSIEST))
                .map(each -> ConnectionLine.of(each.getKey(), each.getValue())).toList();
    }

    /** Returns the failed logins and handshakes, the latest first. */
    public List<FailedLoginLine> failures() {
        return all(ClientsResponse::getFailedList)
                .map(each -> new FailedLoginLine(each.getKey(), each.getValue().getAddress(),
                        each.getValue().getAgoMs(), each.getValue().getReason()))
                .sorted(Comparator.comparingLong(FailedLoginLine::failedAgoMs)).toList();
    }

    /** Returns each client of the topic once, the latest first. */
    public List<TopicClientLine> ofTopic() {
        List<TopicClientLine> lines = new ArrayList<>();
        all(ClientsResponse::getTopicClientsList).map(Map.Entry::getValue).sorted(ClientOrder.LATEST)
                .collect(Collectors.groupingBy(TopicClient::getClient, LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((client,
                        uses) -> lines.add(new TopicClientLine(client.getUser(), client.getAddress(),
                                client.getClientId(), client.getSoftware(),
                                uses.stream().filter(TopicClient::hasWroteAgoMs)
                                        .map(TopicClient::getWroteAgoMs).min(Long::compare),
                                uses.stream().filter(TopicClient::hasReadAgoMs).map(TopicClient::getReadAgoMs)
                                        .min(Long::compare))));
        return lines;
    }

    /** Says how far back the clients of a topic are known. */
    public String memory() {
        return "The running brokers remember the last "
                + Wording.duration(parts().mapToLong(ClientsResponse::getRememberedMs).min().orElse(0));
    }

    /** Returns a sentence for each reason why clients may be missing. */
    public List<String> omissions() {
        long cut = parts().mapToLong(
                each -> (long) each.getCount() - each.getConnectionsCount() - each.getTopicClientsCount())
                .sum();
        return Stream.concat(answers.missing().stream(), cut == 0 ? Stream.empty() : Stream.of(
                "The brokers have left out " + ConsoleText.number(cut) + " less active ones; use the filter"))
                .toList();
    }

    private Stream<ClientsResponse> parts() {
        return answers.byBroker().values().stream().map(ClientsPart::getClients);
    }

    private <T> Stream<Map.Entry<Integer, T>> all(Function<ClientsResponse, List<T>> list) {
        return answers.byBroker().entrySet().stream()
                .flatMap(broker -> list.apply(broker.getValue().getClients()).stream()
                        .map(each -> Map.entry(broker.getKey(), each)));
    }

    private static List<String> problemsOf(ConnectionStatus connection) {
        List<String> problems = new ArrayList<>();
        RefusedRequest refusal = connection.getRefusal();
        if (connection.hasRefusal())
            problems.add(refusal.getRequest() + " refused " + ago(refusal.getAgoMs()) + ": may not "
                    + new AccessRight(AclOperation.fromCode((byte) refusal.getOperation()),
                            ResourceType.fromCode((byte) refusal.getResourceType()), refusal.getResource()));
        if (!connection.getProduceError().isEmpty()
                && !connection.getProduceError().endsWith("AUTHORIZATION_FAILED"))
            problems.add("Produce failed " + ago(connection.getProduceErrorAgoMs()) + ": "
                    + connection.getProduceError());
        if (connection.hasThrottledAgoMs())
            problems.add("Throttled " + ago(connection.getThrottledAgoMs()));
        return problems;
    }

    public static String ago(long ms) {
        return Wording.duration(ms) + " ago";
    }
}
