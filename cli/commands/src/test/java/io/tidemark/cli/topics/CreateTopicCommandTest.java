package io.tidemark.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.PlayedBroker;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the command against a played broker. */
class CreateTopicCommandTest {
    private static final int COMMAND_TIMEOUT_MS = 600_000;

    private final List<Integer> requestTimeoutsMs = new CopyOnWriteArrayList<>();

    /** Kafka's client sends a request again after the timeout that it has written into it. */
    @Test
    void aChangeGetsMostOfTheCommandsTimeBeforeItIsSentAgain(@TempDir Path folder) throws IOException {
        Path config = Files.writeString(folder.resolve("client"),
                "default.api.timeout.ms=" + COMMAND_TIMEOUT_MS);
        try (PlayedBroker broker = new PlayedBroker(List.of(), ApiKeys.CREATE_TOPICS, this::create)) {
            assertThat(new CommandLine(new CreateTopicCommand()).setOut(new PrintWriter(new StringWriter()))
                    .execute("-b", broker.address(), "--command-config", config.toString(), "t"))
                    .isZero();
        }
        assertThat(requestTimeoutsMs).hasSize(1).allMatch(each -> each > COMMAND_TIMEOUT_MS / 2);
    }

    private ApiMessage create(RequestHeader header, ByteBuffer body) {
        requestTimeoutsMs.add(CreateTopicsRequest.parse(new ByteBufferAccessor(body), header.apiVersion())
                .data().timeoutMs());
        CreateTopicsResponseData created = new CreateTopicsResponseData();
        created.topics().add(
                new CreatableTopicResult().setName("t").setNumPartitions(1).setReplicationFactor((short) 1));
        return created;
    }
}
