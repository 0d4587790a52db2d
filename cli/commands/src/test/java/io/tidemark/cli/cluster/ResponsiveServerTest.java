package io.tidemark.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class ResponsiveServerTest {
    private static final List<Node> SERVERS = IntStream.rangeClosed(0, ResponsiveServer.MAX_SERVERS)
            .mapToObj(id -> new Node(id, "localhost", id)).toList();
    private static final NodeStatusResult SILENT = new NodeStatusResult.NotAnswered(
            NodeStatusResult.Reason.TIMED_OUT, "");

    private static NodeStatusResult answered(boolean isReady) {
        return new NodeStatusResult.Answered(NodeStatusResponse.newBuilder().setReady(isReady).build(), 0, 0);
    }

    @Test
    void aReadyServerIsChosenWhileAnotherHangs() throws InterruptedException {
        CompletableFuture<NodeStatusResult> stuck = new CompletableFuture<>();
        Optional<Node> chosen = ResponsiveServer.among(SERVERS,
                each -> each.id() == 0 ? stuck.join() : answered(each.id() == 2));
        stuck.complete(SILENT);

        assertThat(chosen).contains(SERVERS.get(2));
    }

    @Test
    void withoutAReadyServerAnyThatRespondsIsChosen() throws InterruptedException {
        assertThat(ResponsiveServer.among(SERVERS, each -> each.id() == 1 ? answered(false) : SILENT))
                .contains(SERVERS.get(1));
    }

    @Test
    void serversBeyondTheBoundAreNotAsked() throws InterruptedException {
        assertThat(ResponsiveServer.among(SERVERS,
                each -> each.equals(SERVERS.getLast()) ? answered(true) : SILENT)).isEmpty();
    }
}
