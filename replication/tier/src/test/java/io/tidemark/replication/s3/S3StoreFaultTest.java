package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.objectstore.BytesContent;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStoreContract;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ScriptedServer.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests what operators read when a store cannot be used, and which failures are overcome by another attempt. */
class S3StoreFaultTest {
    private static final RemoteStorageUrl.Bucket BUCKET = new RemoteStorageUrl.Bucket(S3Server.BUCKET, "");
    private static final BytesContent CONTENT = BytesContent.random(1, 3_000_000);

    /** More than the buffers of a connection take. */
    private static final BytesContent LARGEST_WHOLE = new BytesContent(new byte[(int) S3Upload.PART_BYTES]);

    @Test
    void aRefusedConnectionIsReportedWithTheAddress() throws Exception {
        try (Socket bound = new Socket()) {
            // Nobody listens on the port, and nobody else can take it.
            bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            URI endpoint = URI.create("http://127.0.0.1:" + bound.getLocalPort());
            assertSentence(() -> open(endpoint).read("a", 0, 1), "No connection to the store at " + endpoint
                    + " (Connection refused): start it, or correct remote.log.storage.s3.endpoint.");
        }
    }

    @Test
    void aSilentStoreIsNotWaitedForForever() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            S3Connection connection = TestClients
                    .connection(URI.create("http://127.0.0.1:" + silent.getLocalPort()));
            S3Client client = TestClients.client(connection, TestClients.PASSWORD,
                    each -> each.apiCallAttemptTimeout(Duration.ofMillis(100)));
            try (ObjectStore store = S3Store.of(client, BUCKET, connection, S3Upload.PART_BYTES)) {
                assertSentence(() -> store.read("a", 0, 1),
                        "The store at " + connection.endpoint().orElseThrow()
                                + " did not respond in time: check the network and the store.");
            }
        }
    }

    @Test
    void anUnreadableContentIsNotTakenForAFailureOfTheStore() throws Exception {
        try (S3Server server = new S3Server(); ObjectStore store = open(server.endpoint())) {
            for (int size : List.of(1000, (int) S3Upload.PART_BYTES + 1))
                assertSentence(() -> store.put("a", new ObjectStoreContract.BrokenContent(size, 10)),
                        "the disk is gone");
        }
    }

    @Test
    void bytesThatChangeOnTheirWayAreNotStored() throws Exception {
        try (S3Server server = new S3Server(); ObjectStore store = open(server.endpoint())) {
            for (int size : List.of(1000, (int) S3Upload.PART_BYTES + 1))
                assertThatThrownBy(() -> store.put("a", new ChangingContent(size)))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("BadDigest");
            assertThat(server.names()).isEmpty();
        }
    }

    /** Begins with another byte when it is read for the first time. */
    private static final class ChangingContent implements ObjectStore.Content {
        private final long size;
        private boolean wasRead;

        ChangingContent(long size) {
            this.size = size;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void read(ByteBuffer target, long position) {
            byte[] bytes = new byte[(int) Math.min(target.remaining(), size - position)];
            bytes[0] = (byte) (wasRead ? 0 : 1);
            wasRead = true;
            target.put(bytes);
        }
    }

    @Test
    void aWrongPasswordIsReportedByEachOperation() throws Exception {
        try (S3Server server = new S3Server();
                ObjectStore store = open(server.endpoint(), "segments", "wrong")) {
            String sentence = "The store at " + server.endpoint() + " refuses the node's credentials"
                    + " (SignatureDoesNotMatch): correct the access key and its secret.";
            assertSentence(() -> store.put("a", CONTENT), sentence);
            assertSentence(() -> store.read("a", 0, 1), sentence);
            assertSentence(() -> store.list("", each -> {}), sentence);
            assertSentence(() -> store.delete(List.of("a")), sentence);
        }
    }

    @Test
    void aRefusalBeforeTheBodyIsReadIsReported() throws Exception {
        try (ScriptedServer server = new ScriptedServer(Response.error(403, "AccessDenied")).ignoringBodies();
                ObjectStore store = open(server.endpoint())) {
            assertThatThrownBy(() -> store.put("a", LARGEST_WHOLE)).hasMessageContaining("forbids access");
        }
    }

    @Test
    void anUploadThatBreaksOffWithoutARefusalFailsAndLeavesNoUploadInParts() throws Exception {
        Response begun = Response
                .ok("<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
        try (ScriptedServer server = new ScriptedServer(begun).ignoringBodies();
                ObjectStore store = open(server.endpoint())) {
            assertThatThrownBy(() -> store.put("a", LARGEST_WHOLE))
                    .hasMessageEndingWith("): check the network and the store.");
            assertThat(server.requests()).as("the attempts, and an upload in parts with its abort")
                    .isEqualTo(TestClients.ATTEMPTS + 2);
        }
    }

    @Test
    void aMissingBucketIsReportedByEachOperation() throws Exception {
        try (S3Server server = new S3Server();
                ObjectStore store = open(server.endpoint(), "elsewhere", TestClients.PASSWORD)) {
            String sentence = "There is no bucket elsewhere in the store at " + server.endpoint()
                    + ": create it, or correct remote.log.storage.url.";
            assertSentence(() -> store.put("a", CONTENT), sentence);
            assertSentence(() -> store.read("a", 0, 1), sentence);
            assertSentence(() -> store.list("", each -> {}), sentence);
            assertSentence(() -> store.delete(List.of("a")), sentence);
        }
    }

    @Test
    void aResponseThatBreaksOffIsRequestedAgain() throws Exception {
        try (ScriptedServer server = new ScriptedServer(Response.part("0123456789").brokenOff(),
                Response.part("0123456789"));
                ObjectStore store = open(server.endpoint())) {
            assertThat(store.read("a", 0, 10))
                    .isEqualTo(ByteBuffer.wrap("0123456789".getBytes(StandardCharsets.US_ASCII)));
            assertThat(server.requests()).isEqualTo(2);
        }
    }

    @Test
    void responsesThatAlwaysBreakOffAreReported() throws Exception {
        try (ScriptedServer server = new ScriptedServer(Response.part("0123456789").brokenOff());
                ObjectStore store = open(server.endpoint())) {
            assertThatThrownBy(() -> store.read("a", 0, 10)).isInstanceOf(IOException.class)
                    .hasMessageStartingWith("A request to the store at " + server.endpoint() + " failed (")
                    .hasMessageEndingWith("): check the network and the store.");
            assertThat(server.requests()).isEqualTo(TestClients.ATTEMPTS);
        }
    }

    @Test
    void anOverloadedStoreIsAskedAgainAFewTimes() throws Exception {
        Response busy = Response.error(503, "SlowDown");
        try (ScriptedServer server = new ScriptedServer(busy, Response.part("0"), busy);
                ObjectStore store = open(server.endpoint())) {
            assertThat(store.read("a", 0, 1).remaining()).isEqualTo(1);
            assertSentence(() -> store.put("a", CONTENT), "The store at " + server.endpoint()
                    + " is overloaded or limits requests (SlowDown, HTTP status 503): if this lasts, give it more"
                    + " capacity or raise its limit.");
            assertThat(server.requests()).isEqualTo(2 + TestClients.ATTEMPTS);
        }
    }

    @Test
    void aBucketInAnotherRegionIsReportedWithItsRegion() throws Exception {
        Response moved = Response.error(301, "PermanentRedirect").with("x-amz-bucket-region", "eu-central-1");
        try (ScriptedServer server = new ScriptedServer(moved); ObjectStore store = open(server.endpoint())) {
            assertSentence(() -> store.list("", each -> {}),
                    "The bucket segments is in another region than the"
                            + " node's requests name: set remote.log.storage.s3.region to eu-central-1.");
        }
    }

    @Test
    void aStoreThatForbidsAccessIsReported() throws Exception {
        try (ScriptedServer server = new ScriptedServer(Response.error(403, "AccessDenied"));
                ObjectStore store = open(server.endpoint())) {
            assertSentence(() -> store.delete(List.of("a")), "The store at " + server.endpoint()
                    + " forbids access to the bucket segments (AccessDenied, HTTP status 403): permit the node's"
                    + " credentials to read, write, list and delete its objects.");
        }
    }

    @Test
    void objectsThatWereNotDeletedAreReported() throws Exception {
        Response partly = new Response(200, Map.of(), "<DeleteResult><Error><Key>b</Key><Code>AccessDenied"
                + "</Code><Message>locked</Message></Error></DeleteResult>", 0);
        try (ScriptedServer server = new ScriptedServer(partly);
                ObjectStore store = open(server.endpoint())) {
            assertSentence(() -> store.delete(List.of("a", "b")),
                    "1 of 2 objects in the bucket segments were not"
                            + " deleted, such as b (AccessDenied, locked): permit the node's credentials to delete objects.");
        }
    }

    @Test
    void aStoreWithoutRangesDoesNotReturnOtherBytes() throws Exception {
        Response whole = Response.ok("0123456789").with("ETag", "a");
        try (ScriptedServer server = new ScriptedServer(whole); ObjectStore store = open(server.endpoint())) {
            assertThat(store.read("a", 0, 2)).isEqualTo(ByteBuffer.wrap(new byte[] {'0', '1'}));
            assertThatThrownBy(() -> store.read("a", 2, 2)).isInstanceOf(IOException.class)
                    .hasMessageContaining("the response is not the requested part of the object");
        }
    }

    private static void assertSentence(ThrowingCallable operation, String sentence) {
        assertThatThrownBy(operation).isInstanceOf(IOException.class).hasMessage(sentence);
    }

    private static ObjectStore open(URI endpoint) {
        return open(endpoint, S3Server.BUCKET, TestClients.PASSWORD);
    }

    private static ObjectStore open(URI endpoint, String bucket, String password) {
        S3Connection connection = TestClients.connection(endpoint);
        return S3Store.of(TestClients.client(connection, password), new RemoteStorageUrl.Bucket(bucket, ""),
                connection, S3Upload.PART_BYTES);
    }
}
