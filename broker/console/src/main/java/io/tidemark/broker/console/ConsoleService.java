package io.tidemark.broker.console;

import io.tidemark.broker.console.link.LinkEnvironment;
import io.tidemark.broker.console.web.ConsoleApplication;
import io.tidemark.broker.console.web.ConsoleSetup;
import io.tidemark.broker.console.web.Replies;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.service.BrokerService;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins the console to a broker. It has no thread, and loads none of its pages, until somebody opens one. */
public final class ConsoleService implements BrokerService {
    private static final String PATH = "console";
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleService.class);

    private final LinkEnvironment node;
    private final long heapBytes;
    /** Set by the event loop of the HTTP listener. */
    private volatile @Nullable ConsoleApplication console;

    public ConsoleService(LinkEnvironment node, long heapBytes) {
        this.node = node;
        this.heapBytes = heapBytes;
    }

    /** Returns an application that serves the console's paths, and leaves the others to the registry. */
    public HttpApplication before(HttpApplication registry, HttpEndpoint endpoint) {
        if (!node.config().get(ConsoleKeys.CONSOLE_ENABLE))
            return registry;
        LOG.info("Serving the console at {}/{}/", endpoint, PATH);
        return new HttpApplication() {
            @Override
            public CompletableFuture<HttpReply> handle(HttpCall call) {
                if (call.path().isEmpty() && call.headers().containsKey("upgrade-insecure-requests"))
                    return redirect(PATH + "/overview");
                if (call.path().isEmpty() || !call.path().getFirst().equals(PATH))
                    return registry.handle(call);
                if (call.path().size() == 1)
                    return redirect(PATH + "/overview");
                // The same relative address, as a browser resolves it after a trailing slash.
                if (call.path().equals(List.of(PATH, PATH, "overview")))
                    return redirect("../overview");
                return console(registry, endpoint).handle(call);
            }

            @Override
            public HttpReply refusal(int status, String message) {
                return registry.refusal(status, message);
            }
        };
    }

    private static CompletableFuture<HttpReply> redirect(String location) {
        return CompletableFuture.completedFuture(Replies.redirect(location));
    }

    private ConsoleApplication console(HttpApplication registry, HttpEndpoint endpoint) {
        if (console == null)
            console = new ConsoleApplication(node, ConsoleSections.routes(),
                    new ConsoleSetup(node.config().nodeId(), endpoint.securedAs().name(),
                            node.config().get(ConsoleKeys.CONSOLE_READ_ONLY), heapBytes, registry,
                            node.clock()));
        return console;
    }

    @Override
    public void close() throws InterruptedException {
        if (console != null)
            console.close();
    }
}
