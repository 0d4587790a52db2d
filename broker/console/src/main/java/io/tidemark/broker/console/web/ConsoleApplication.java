package io.tidemark.broker.console.web;

import io.tidemark.broker.console.link.UserClients;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.LinkEnvironment;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.MissingTopic;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.system.BoundedPool;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Runs the handler of each call on a pool. Safe on any thread. */
public final class ConsoleApplication {
    private static final int MIN_THREADS = 4;
    private static final int MAX_THREADS = 32;
    private static final long HEAP_BYTES_PER_THREAD = 128L << 20;
    private static final int MAX_WAITING_CALLS = 64;
    /** More than the restore points that a broker queues, which are the only such work. */
    private static final int MAX_BACKGROUND_TASKS = 10;
    private static final int RESPONSE_ONE_IN = 64;
    private static final int MIN_RESPONSE_BYTES = 4 << 20;

    private final Routes routes;
    private final ConsoleSetup setup;
    private final UserClients clients;
    private final BoundedPool pool;
    private final BoundedPool background;

    public ConsoleApplication(LinkEnvironment node, Routes routes, ConsoleSetup setup) {
        this.routes = routes;
        this.setup = setup;
        clients = new UserClients(node, Math.clamp(setup.heapBytes() / RESPONSE_ONE_IN, MIN_RESPONSE_BYTES,
                NodeStatusApi.MAX_RESPONSE_BYTES));
        pool = new BoundedPool("console",
                Math.clamp(setup.heapBytes() / HEAP_BYTES_PER_THREAD, MIN_THREADS, MAX_THREADS),
                MAX_WAITING_CALLS, node.faults());
        background = new BoundedPool("console-background", MAX_BACKGROUND_TASKS, 1, node.faults());
    }

    /** Serves a page or an action. Only a user with a session can log out. */
    public CompletableFuture<HttpReply> handle(HttpCall call, boolean hasSession) {
        return onPool(() -> UserZone.within(call.headers().getOrDefault("cookie", ""),
                () -> serve(call, new PageRenderer(call, setup, hasSession))));
    }

    public CompletableFuture<HttpReply> asset(RequestHead request) {
        return onPool(() -> Assets.find(request).orElseGet(() -> Replies.text(404, "There is no such page")));
    }

    private CompletableFuture<HttpReply> onPool(Supplier<HttpReply> task) {
        try {
            return CompletableFuture.supplyAsync(task, pool);
        } catch (RejectedExecutionException _) {
            return CompletableFuture.completedFuture(Replies.text(503, "The console is busy; try again"));
        }
    }

    private HttpReply serve(HttpCall call, PageRenderer renderer) {

        Routes.PageHandler handler = routes.find(call.method(), call.path().getLast());
        if (handler == null)
            return renderer.failure(new PageFailure(404, "There is no such page"));
        boolean isChange = !call.method().equals("GET");
        // Only a page of the same origin can add this header. Behind a proxy, Origin alone may not tell.
        if (isChange && call.headers().containsKey("origin") && !call.headers().containsKey("hx-request"))
            return renderer.failure(new PageFailure(403,
                    "The console takes changes only from its own pages, with JavaScript on"));
        if (isChange && setup.isReadOnly())
            return renderer.failure(new PageFailure(403, "This console is read-only (console.read.only)"));
        try (Visit visit = new Visit(call, setup, clients, background)) {
            return renderer.reply(handle(handler, visit), visit);
        } catch (CommandException | KafkaException e) {
            return renderer.failure(PageFailure.of(e, isChange));
        }
    }

    /** Adds the advice for a missing topic where a page has sent its request without describing the topic first. */
    private static PageResult handle(Routes.PageHandler handler, Visit visit) throws CommandException {
        try {
            return handler.handle(visit);
        } catch (CommandException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException && MissingTopic.causing(e).isEmpty()
                    && visit.here().route().startsWith("topic"))
                visit.cluster().topic(visit.require("name"));
            throw e;
        }
    }

    public void close() throws InterruptedException {
        pool.close(0);
        background.close(0);
        clients.close();
    }
}
