package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.ConsoleSections;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.Routes.RouteName;
import io.tidemark.common.admin.records.SearchCursor;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** Walks the table of routes, so that a new one is covered too. */
class EveryRouteCases extends PageCases {
    /** Forms that ask nothing of the cluster, and lists that have only what the user may see. */
    private static final Set<String> OPEN_PAGES = Set.of("topics", "groups", "schemas", "topic-create",
            "topics-deleted",
            "user-add", "user-password", "user-remove", "acl-add", "acl-remove", "quota-set", "quota-remove");

    @Test
    void aUserWithoutRightsIsRefusedByTheAuthorizer() throws Exception {
        String name = "vault";
        Map<String, String> parameters = prepare(name);
        SoftAssertions all = new SoftAssertions();
        for (RouteName route : ConsoleSections.routes().names()) {
            HttpResponse<String> response = cluster.call(ConsoleCluster.NOBODY, route.method(),
                    address(route, parameters), "");
            if (route.method().equals("GET") && OPEN_PAGES.contains(route.path()))
                all.assertThat(response.body()).as("%s", route).doesNotContain(">" + name + "</a>",
                        "has failed");
            else if (route.method().equals("GET") && route.path().matches("topic-(undelete|purge)"))
                all.assertThat(response.body()).as("%s", route).contains("There is no deleted topic");
            else
                all.assertThat(response.statusCode())
                        .as("%s: %s", route, response.body().replaceFirst("(?s).*<main", "")).isEqualTo(403);
        }
        all.assertAll();
        browser.open(Href.group(name)).await(name + " 0 0 1 1");
    }

    @Test
    void everyPageFitsANarrowScreenAndSurvivesHostileParameters() throws Exception {
        Map<String, String> parameters = prepare("narrow");
        for (RouteName route : ConsoleSections.routes().names().stream()
                .filter(each -> each.method().equals("GET")
                        && !each.path().matches(".*-(export|more|health|traffic)"))
                .toList()) {
            browser.onNarrowScreen(() -> assertThat(browser.open(address(route, parameters)).await("Tidemark")
                    .script("return document.documentElement.scrollWidth <= 390 && [...document.querySelectorAll('.table')]"
                            + ".every(each => each.scrollWidth <= each.clientWidth)"))
                    .as("%s", route)
                    .isEqualTo("true"));
            Map<String, String> hostile = new HashMap<>(parameters);
            hostile.replaceAll((_, value) -> value.equals("narrow") ? HOSTILE : value);
            hostile.put("q", HOSTILE);
            assertThat(cluster.call(ConsoleCluster.ADMIN, "GET", address(route, hostile), "").body())
                    .as("%s", route).contains("<main").doesNotContain("<injected");
        }
    }

    /** Creates a topic, a group, a subject and a user of one name, and returns valid parameters for all routes. */
    private Map<String, String> prepare(String name) throws Exception {
        cluster.createTopic(name, 1);
        cluster.produce(name, "x".repeat(500));
        cluster.admin.alterConsumerGroupOffsets(name,
                Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0))).all().get();
        cluster.register(name, "\"string\"");
        cluster.addUser(name);
        Uuid id = cluster.admin.describeTopics(List.of(name)).allTopicNames().get().get(name).topicId();
        Map<String, String> parameters = new HashMap<>(Map.of("id", id.toString(), "cursor",
                new SearchCursor(id, List.of(new SearchCursor.Span(0, 0, 1, 2, 0, OptionalLong.empty())), 0)
                        .encode(),
                "key-format", "TEXT", "value-format", "TEXT", "type", "TOPIC", "operation", "ALL", "pattern",
                "LITERAL", "permission", "ALLOW", "host", "*", "principal", "User:nobody"));
        parameters.putAll(Map.of("partition", "0", "offset", "0", "partitions", "2", "value", "1000", "to",
                "latest", "key", "retention.ms"));
        Stream.of("name", "topic", "subject", "user", "target", "as", "confirm", "password", "again")
                .forEach(each -> parameters.put(each, name));
        return parameters;
    }

    private static String address(RouteName route, Map<String, String> parameters) {
        Href href = new Href(route.path(), new TreeMap<>(parameters));
        return (switch (route.path()) {
            case "quota-set", "quota-remove" ->
                href.with("key", "producer_byte_rate").with("confirm", "user " + parameters.get("user"));
            case "acl-remove" -> href.with("confirm", "User:nobody");
            case "schema-register" -> href.with("schema", "\"int\"").with("schema-type", "AVRO");
            case "records" -> href.without("cursor").without("key");
            default -> href;
        }).url();
    }
}
