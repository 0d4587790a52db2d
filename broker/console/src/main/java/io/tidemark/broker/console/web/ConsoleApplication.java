package io.tidemark.broker.console.web;

import io.tidemark.broker.console.link.LinkEnvironment;
import io.tidemark.broker.console.link.UserClients;
import io.tidemark.broker.console.web.PageResult.Attachment;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.PagePart;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.cli.CommandException;
import io.tidemark.common.port.BoundedPool;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.text.Printable;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Runs the handler of each call on a pool, and turns its result into a reply. Safe on any thread. */
public final class ConsoleApplication {
    private static final int MIN_THREADS = 4;
    private static final int MAX_THREADS = 32;
    private static final long HEAP_BYTES_PER_THREAD = 128L << 20;
    private static final int MAX_WAITING_CALLS = 64;
    private static final int RESPONSE_ONE_IN = 64;
    private static final int MIN_RESPONSE_BYTES = 4 << 20;
    private static final int MAX_NOTICE_CHARS = 300;

    private final Routes routes;
    private final ConsoleSetup setup;
    private final UserClients clients;
    private final BoundedPool pool;

    public ConsoleApplication(LinkEnvironment node, Routes routes, ConsoleSetup setup) {
        this.routes = routes;
        this.setup = setup;
        clients = new UserClients(node, Math.clamp(setup.heapBytes() / RESPONSE_ONE_IN, MIN_RESPONSE_BYTES,
                NodeStatusApi.MAX_RESPONSE_BYTES));
        pool = new BoundedPool("console",
                Math.clamp(setup.heapBytes() / HEAP_BYTES_PER_THREAD, MIN_THREADS, MAX_THREADS),
                MAX_WAITING_CALLS, node.faults());
    }

    public CompletableFuture<HttpReply> handle(HttpCall call) {
        try {
            return CompletableFuture.supplyAsync(() -> Assets.find(call).orElseGet(() -> serve(call)), pool);
        } catch (RejectedExecutionException _) {
            return CompletableFuture.completedFuture(Replies.text(503, "The console is busy; try again"));
        }
    }

    private HttpReply serve(HttpCall call) {
        if (call.path().size() != 2)
            return Replies.text(404, "There is no such page");
        Routes.PageHandler handler = routes.find(call.method(), call.path().getLast());
        if (handler == null)
            return failure(call, new PageFailure(404, "There is no such page"));
        boolean isChange = !call.method().equals("GET");
        if (isChange && setup.isReadOnly())
            return failure(call, new PageFailure(403, "This console is read-only (console.read.only)"));
        try (Visit visit = new Visit(call, setup, clients)) {
            return reply(call, handler.handle(visit));
        } catch (CommandException | KafkaException e) {
            return failure(call, PageFailure.of(e, isChange));
        }
    }

    private HttpReply reply(HttpCall call, PageResult result) {
        return switch (result) {
            case FullPage page -> Replies.html(200,
                    isFromHtmx(call) ? page.view() : layout(call, page.section(), page.title(), page.view()));
            case PagePart(View view) -> Replies.html(200, view);
            case SeeOther(Href target, String notice) when isFromHtmx(call) -> Replies.of(200,
                    Map.of("HX-Redirect", target.url(), "Tidemark-Notice",
                            Href.encode(Printable.of(notice, MAX_NOTICE_CHARS))),
                    ByteBuffer.allocate(0));
            case SeeOther other -> Replies.redirect(other.target().url());
            case Attachment file ->
                Replies.of(200, Map.of("Content-Type", file.contentType(), "Content-Disposition",
                        "attachment; filename*=UTF-8''" + Href.encode(file.fileName())), file.content());
        };
    }

    /** An open page keeps what was typed into it, and {@code console.js} adds the message. */
    private HttpReply failure(HttpCall call, PageFailure failure) {
        return isFromHtmx(call) ? Replies.text(failure.status(), failure.message())
                : Replies.html(failure.status(), layout(call, null, failure.title(), failure));
    }

    private View layout(HttpCall call, @Nullable MenuItem section, String title, View view) {
        return new PageLayout(section, title, view, call.caller().principal().getName(), setup.nodeId(),
                setup.isReadOnly());
    }

    private static boolean isFromHtmx(HttpCall call) {
        return call.headers().containsKey("hx-request");
    }

    public void close() throws InterruptedException {
        pool.close(0);
        clients.close();
    }
}
