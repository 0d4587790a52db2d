package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.objectstore.BytesContent;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Opens stores as a node does. */
class ObjectStoresTest {
    private static final BytesContent CONTENT = BytesContent.random(1, 1000);

    @TempDir
    Path directory;

    @Test
    void anAddressOfADirectoryOpensIt() throws IOException {
        S3Connection unused = new S3Connection(Optional.empty(), Optional.empty(), false);
        try (ObjectStore store = open(directory.toUri().toString(), unused)) {
            assertThat(store).isInstanceOf(DirectoryStore.class);
            store.put("orders/0/1", CONTENT);
        }
        assertThat(directory.resolve("orders/0/1")).hasBinaryContent(CONTENT.bytes());
    }

    /** The credentials are where Amazon's client looks first, so that it looks nowhere else. */
    @Test
    void anAddressOfABucketOpensItWithTheCredentialsOfTheEnvironment() throws Exception {
        TestClients.isolate();
        System.setProperty("aws.accessKeyId", TestClients.USER);
        System.setProperty("aws.secretAccessKey", TestClients.PASSWORD);
        try (S3Server server = new S3Server();
                ObjectStore store = open("s3://segments/prod", TestClients.connection(server.endpoint()))) {
            store.put("orders/0/1", CONTENT);
            assertThat(store.read("orders/0/1", 10, 10)).isEqualTo(ByteBuffer.wrap(CONTENT.bytes(), 10, 10));
            assertThat(server.names()).isEqualTo(List.of("prod/orders/0/1"));
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    private static ObjectStore open(String url, S3Connection connection) throws IOException {
        RemoteStorageUrl parsed = Optional.ofNullable(RemoteStorageUrl.parse(url)).orElseThrow();
        return ObjectStores.open(parsed, connection, OsDisk.INSTANCE, new SimulatedClock(),
                new SeededRandomness(1));
    }
}
