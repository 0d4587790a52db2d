package io.tidemark.broker.console.clients;

import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClients;
import io.tidemark.common.admin.cluster.ClusterClients.ConnectionLine;
import io.tidemark.common.admin.cluster.ClusterClients.TopicClientLine;
import io.tidemark.common.status.ClientsRequest;

/** Lists who is connected, and who uses a topic. */
public final class ClientPages {
    public record ConnectionList(ClusterClients all, Paged<ConnectionLine> connections) implements View {}

    public record TopicClientList(String topic, ClusterClients all,
            Paged<TopicClientLine> clients) implements View {}

    private ClientPages() {}

    public static void addTo(Routes routes) {
        routes.page("clients", ClientPages::connections);
        routes.page("topic-clients", ClientPages::ofTopic);
    }

    private static PageResult connections(Visit visit) throws CommandException {
        ClusterClients all = ClusterClients.read(visit.cluster(), ClientsRequest.newBuilder()
                .setFilter(visit.text("q").strip()).setIncludeInternal(visit.flag("internal")));
        return new FullPage(MenuItem.CLIENTS, "Clients",
                new ConnectionList(all, Paged.of(visit, all.connections())));
    }

    private static PageResult ofTopic(Visit visit) throws CommandException {
        String topic = visit.require("name");
        ClusterClients all = ClusterClients.read(visit.cluster(),
                ClientsRequest.newBuilder().setTopic(topic));
        return new FullPage(MenuItem.TOPICS, topic,
                new TopicClientList(topic, all, Paged.of(visit, all.ofTopic())));
    }
}
