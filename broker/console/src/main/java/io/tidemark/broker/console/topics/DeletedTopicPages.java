package io.tidemark.broker.console.topics;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import java.util.ArrayList;
import java.util.List;

/** Lists, undeletes and purges deleted topics. */
public final class DeletedTopicPages {

    public record DeletedTopicList(Paged<DeletedTopicSummary> topics) implements View {}

    public record UndeleteTopicForm(DeletedTopicSummary topic) implements View {}

    public record PurgeTopicForm(DeletedTopicSummary topic, List<String> copies) implements View {}

    private DeletedTopicPages() {}

    static void addTo(Routes routes) {
        routes.page("topics-deleted", visit -> new FullPage(MenuItem.TOPICS, "Deleted topics",
                new DeletedTopicList(
                        Paged.byName(visit,
                                DeletedTopicsClient.open(visit.cluster()).allWithSizes().reversed(),
                                DeletedTopicSummary::topic))));
        routes.page("topic-undelete", visit -> new FullPage(MenuItem.TOPICS, "Undelete topic",
                new UndeleteTopicForm(find(visit))));
        routes.action("topic-undelete", DeletedTopicPages::undelete);
        routes.page("topic-purge", DeletedTopicPages::previewPurge);
        routes.action("topic-purge", DeletedTopicPages::purge);
    }

    private static DeletedTopicSummary find(Visit visit) throws CommandException {
        return DeletedTopicsClient.open(visit.cluster()).find(visit.require("name"), visit.require("id"));
    }

    private static PageResult undelete(Visit visit) throws CommandException {
        String name = visit.require("as").strip();
        List<String> sentences = new ArrayList<>(List.of("Undeleted " + name));
        sentences.addAll(DeletedTopicsClient.open(visit.cluster())
                .undelete(visit.require("name"), visit.require("id"), name, false));
        return new SeeOther(Href.topic(name), String.join(". ", sentences));
    }

    private static PageResult previewPurge(Visit visit) throws CommandException {
        DeletedTopicSummary topic = find(visit);
        return new FullPage(MenuItem.TOPICS, "Purge topic", new PurgeTopicForm(topic,
                DeletionForecast.ofDeleted(visit.cluster(), List.of(topic)).remainingCopies()));
    }

    private static PageResult purge(Visit visit) throws CommandException {
        String name = visit.require("name");
        visit.requireConfirmation(name);
        DeletedTopicsClient.open(visit.cluster()).purge(name, visit.require("id"));
        return new SeeOther(Href.to("topics-deleted"), "Purged " + name);
    }
}
