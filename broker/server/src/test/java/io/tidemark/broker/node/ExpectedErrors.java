package io.tidemark.broker.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/** The errors of one version of an API, from {@code expected-errors.txt}, which describes its format. */
record ExpectedErrors(ApiKeys key, short version, Map<RequestObstacle, List<String>> byObstacle) {
    private static final String OF_LISTING = "LOADING=COORDINATOR_LOAD_IN_PROGRESS UNAVAILABLE=COORDINATOR_NOT_AVAILABLE";
    private static final String OF_REPLICA = "NO_REPLICA=NOT_LEADER_OR_FOLLOWER OFFLINE=KAFKA_STORAGE_ERROR";

    static List<ExpectedErrors> read() throws IOException {
        try (InputStream table = Objects
                .requireNonNull(ExpectedErrors.class.getResourceAsStream("expected-errors.txt"))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .flatMap(line -> ofRow(split(line, " "))).toList();
        }
    }

    private static Stream<ExpectedErrors> ofRow(List<String> columns) {
        ApiKeys key = Stream.of(ApiKeys.values()).filter(each -> each.name.equals(columns.getFirst()))
                .findFirst().orElseThrow();
        List<String> entries = new ArrayList<>(split(impliedBy(columns.get(2)), " "));
        if (!columns.get(3).equals("-"))
            entries.add(columns.get(3).replaceFirst("\\w+", "NO_RIGHTS=$0_AUTHORIZATION_FAILED"));
        entries.addAll(columns.subList(5, columns.size()));
        Map<RequestObstacle, List<String>> byObstacle = new EnumMap<>(RequestObstacle.class);
        for (String entry : entries) {
            List<String> parts = split(entry, "[=@]");
            List<String> errors = placed(parts.get(1), parts.size() > 2 ? parts.get(2) : columns.get(4));
            obstacles(parts.getFirst()).forEach(each -> byObstacle.put(each, errors));
        }
        List<String> versions = split(columns.get(1), "-");
        return IntStream
                .rangeClosed(Integer.parseInt(versions.getFirst()), Integer.parseInt(versions.getLast()))
                .mapToObj(version -> new ExpectedErrors(key, (short) version, byObstacle));
    }

    private static String impliedBy(String server) {
        return switch (server) {
            case "coordinator" ->
                OF_LISTING + " MOVED=NOT_COORDINATOR NOT_CREATED=NOT_COORDINATOR OFFLINE=NOT_COORDINATOR";
            case "listing" -> OF_LISTING;
            case "leader" -> OF_REPLICA + " FOLLOWER=NOT_LEADER_OR_FOLLOWER";
            case "replica" -> OF_REPLICA + " FOLLOWER=NONE";
            case "controller" -> "NOT_FORWARDED=REQUEST_TIMED_OUT UNANSWERED=REQUEST_TIMED_OUT";
            case "broker" -> "";
            default -> throw new IllegalArgumentException(server);
        };
    }

    private static Stream<RequestObstacle> obstacles(String name) {
        return name.equals("coordinator")
                ? Stream.of(RequestObstacle.values()).filter(RequestObstacle::affectsCoordinators)
                : Stream.of(RequestObstacle.valueOf(name));
    }

    /** Returns an error in the form of {@link ErrorReadingClient#receive}. */
    private static List<String> placed(String error, String places) {
        return switch (error) {
            case "NONE" -> List.of();
            case ErrorReadingClient.CLOSED -> List.of(error);
            default -> split(places, ",").stream().map(place -> error + "@" + place).toList();
        };
    }

    private static List<String> split(String text, String separator) {
        return Stream.of(text.split(separator, -1)).filter(each -> !each.isEmpty()).toList();
    }
}
