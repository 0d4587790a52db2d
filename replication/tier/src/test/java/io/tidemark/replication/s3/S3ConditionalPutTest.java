package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ScriptedServer.Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Conditional writes to stores that honour the condition, and to those that reject it. */
class S3ConditionalPutTest {
    private static final Response ABSENT = Response.error(404, "NoSuchKey");

    /** The ETag is the MD5 of one zero byte. */
    private static final Response STORED = new Response(200,
            Map.of("ETag", "\"93b885adfe0da089cdf634904fd59f71\""), "", 0);

    private static ObjectStore storeAt(ScriptedServer server) {
        S3Connection connection = TestClients.connection(server.endpoint());
        return S3Store.of(TestClients.client(connection, TestClients.PASSWORD, _ -> {}),
                new RemoteStorageUrl.Bucket("archive", ""), connection, S3Upload.PART_BYTES);
    }

    private static int requestsFor(Response... responses) throws IOException {
        try (ScriptedServer server = new ScriptedServer(responses)) {
            try (ObjectStore store = storeAt(server)) {
                store.putIfAbsent("a", Contents.of(ByteBuffer.allocate(1)));
            }
            return server.requests();
        }
    }

    @Test
    void theLoserOfARaceDoesNotOverwrite() throws IOException {
        assertThat(requestsFor(ABSENT, Response.error(412, "PreconditionFailed"), STORED)).isEqualTo(2);
    }

    @Test
    void aStoreThatRejectsTheConditionGetsAPlainPut() throws IOException {
        assertThat(requestsFor(ABSENT, Response.error(501, "NotImplemented"), STORED)).isEqualTo(3);
    }

    @Test
    void aConflictIsRetriedAndNeverCountsAsAStoredObject() throws IOException {
        Response conflict = Response.error(409, "ConditionalRequestConflict");

        assertThat(requestsFor(ABSENT, conflict, STORED)).isEqualTo(3);
        assertThatThrownBy(() -> requestsFor(ABSENT, conflict)).hasMessageContaining("409");
    }

    @Test
    void anExpiredTokenDoesNotDropTheCondition() throws IOException {
        try (ScriptedServer server = new ScriptedServer(ABSENT, Response.error(400, "ExpiredToken"));
                ObjectStore store = storeAt(server)) {
            assertThatThrownBy(() -> store.putIfAbsent("a", Contents.of(ByteBuffer.allocate(1))))
                    .hasMessageContaining("ExpiredToken");
            assertThat(server.plainPuts()).isZero();
        }
    }

    @Test
    void anArchivedObjectTakesItsNameAndCannotBeRead() throws IOException {
        Response archived = Response.error(403, "InvalidObjectState");
        assertThat(requestsFor(archived)).isOne();

        try (ScriptedServer server = new ScriptedServer(archived); ObjectStore store = storeAt(server)) {
            assertThatThrownBy(() -> store.read("a", 0, 1)).hasMessageContaining("The object a is archived");
        }
    }

    @Test
    void aLargeUploadIsNotRefusedBeforeItsBodyWhereTheErrorCodeWouldBeLost() throws IOException {
        try (ScriptedServer server = new ScriptedServer(Response.error(403, "RequestTimeTooSkewed"));
                ObjectStore store = storeAt(server)) {
            assertThatThrownBy(() -> store.put("a", Contents.of(ByteBuffer.allocate(2 << 20))))
                    .hasMessageContaining("clock differs");
            assertThat(server.expectations()).isZero();
        }
    }
}
