package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.objectstore.BytesContent;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ScriptedServer.Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.utils.BinaryUtils;
import software.amazon.awssdk.utils.Md5Utils;

/** An operation succeeds only with a response that confirms it; any other response is an {@link IOException}. */
class S3ResponseTest {
    private static final int PART_BYTES = 10;
    private static final String SMALL = "01234";
    private static final String LARGE = "0123456789abc";
    private static final String COMPLETE = "<IsTruncated>false</IsTruncated>";
    private static final String TRUNCATED = "<IsTruncated>true</IsTruncated>";
    private static final Response BEGUN = Response
            .ok("<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
    private static final Response COMPLETED = Response
            .ok("<CompleteMultipartUploadResult><ETag>a-2</ETag></CompleteMultipartUploadResult>");
    private static final Response FIRST_PART = stored("0123456789");
    private static final Response LAST_PART = stored("abc");

    private interface Operation {
        void run(ObjectStore store) throws IOException;
    }

    /** Runs an operation, and returns the number of its requests. */
    private static int run(Operation operation, Response... responses) throws IOException {
        try (ScriptedServer server = new ScriptedServer(responses)) {
            run(operation, server);
            return server.requests();
        }
    }

    private static void run(Operation operation, ScriptedServer server) throws IOException {
        S3Connection connection = TestClients.connection(server.endpoint());
        try (ObjectStore store = S3Store.of(TestClients.client(connection, TestClients.PASSWORD),
                new RemoteStorageUrl.Bucket(S3Server.BUCKET, "c/"), connection, PART_BYTES)) {
            operation.run(store);
        }
    }

    private static void assertFails(String reason, Operation operation, Response... responses) {
        assertThatThrownBy(() -> run(operation, responses)).isInstanceOf(IOException.class)
                .isNotInstanceOf(NoSuchFileException.class).hasMessageContaining(reason);
    }

    private static Operation put(String text) {
        return store -> store.put("a", new BytesContent(text.getBytes(StandardCharsets.US_ASCII)));
    }

    private static Response stored(String text) {
        return Response.ok("").with("ETag",
                '"' + BinaryUtils.toHex(Md5Utils.computeMD5Hash(text.getBytes(StandardCharsets.US_ASCII)))
                        + '"');
    }

    private static Response range(String range, String body) {
        return new Response(206, Map.of("Content-Range", "bytes " + range), body, 0);
    }

    private static Response page(String fields, String... keys) {
        StringBuilder body = new StringBuilder("<ListBucketResult>").append(fields);
        for (String key : keys)
            body.append("<Contents><Key>").append(key).append("</Key></Contents>");
        return Response.ok(body + "</ListBucketResult>");
    }

    private static String next(String token) {
        return TRUNCATED + "<NextContinuationToken>" + token + "</NextContinuationToken>";
    }

    private static List<StoredObject> list(Response... pages) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        run(store -> store.list("", found::add), pages);
        return found;
    }

    static Stream<Response> meaninglessSuccesses() {
        return Stream.of(Response.ok(""), Response.error(200, "InternalError"),
                Response.ok("<html><body>It works</body></html>"), Response.ok("{\"status\":\"ok\"}"),
                Response.ok("<ListAllMyBucketsResult><Buckets/></ListAllMyBucketsResult>"));
    }

    @Test
    void anUploadOverHttpReadsItsContentOnceToHashItAndOnceToSendIt() throws IOException {
        BytesContent bytes = new BytesContent(SMALL.getBytes(StandardCharsets.US_ASCII));
        AtomicInteger reads = new AtomicInteger();

        run(store -> store.put("a", new ObjectStore.Content() {
            @Override
            public long size() {
                return bytes.size();
            }

            @Override
            public void read(ByteBuffer target, long position) {
                reads.incrementAndGet();
                bytes.read(target, position);
            }
        }), stored(SMALL));

        assertThat(reads).hasValue(2);
    }

    @Test
    void theSignatureOfAnUploadCoversItsMd5() throws IOException {
        try (ScriptedServer server = new ScriptedServer(stored(SMALL))) {
            run(put(SMALL), server);

            assertThat(server.lastAuthorization()).containsPattern("SignedHeaders=[^,]*content-md5");
        }
    }

    @ParameterizedTest
    @MethodSource("meaninglessSuccesses")
    void status200AloneConfirmsNothing(Response response) {
        for (Operation each : List.<Operation>of(put(SMALL), put(LARGE), store -> store.read("a", 0, 100),
                store -> store.list("", _ -> {}), store -> store.incompleteUploads(""),
                store -> store.delete(List.of("a"))))
            assertFails("the store at", each, response);
        assertFails("the store at", put(LARGE), BEGUN, FIRST_PART, response);
        assertFails("the store at", put(LARGE), BEGUN, FIRST_PART, LAST_PART, response);
    }

    @Test
    void aDeletionIsNotQuietSinceSomeStoresThenConfirmNothing() throws IOException {
        try (ScriptedServer server = new ScriptedServer(
                Response.ok("<DeleteResult><Deleted><Key>a</Key></Deleted></DeleteResult>"))) {
            run(store -> store.delete(List.of("a")), server);

            assertThat(server.lastBody()).contains("<Quiet>false</Quiet>");
        }
    }

    @Test
    void anErrorInTheBodyOfASuccessIsRetried() throws IOException {
        Response failed = Response.error(200, "InternalError").with("ETag", "a");
        assertThat(run(put(SMALL), failed, stored(SMALL))).isEqualTo(2);
        assertFails("a success with the error InternalError", put(SMALL), failed);
    }

    // ---- uploads

    @Test
    void anUploadIsConfirmedByItsMd5OrByEncryptionWithKms() throws IOException {
        assertThat(run(put(SMALL), stored(SMALL))).isEqualTo(1);
        assertThat(run(put(SMALL), stored("other").with("x-amz-server-side-encryption", "aws:kms")))
                .isEqualTo(1);
    }

    @Test
    void anUploadWithAnotherETagIsReadBack() throws IOException {
        assertThat(run(put(SMALL), stored("other"), range("0-4/5", SMALL))).isEqualTo(2);
        for (Response other : List.of(range("0-4/5", "01x34"), range("0-3/4", "0123"),
                range("0-5/6", "012345")))
            assertFails("read back with other bytes", put(SMALL), stored("other"), other);
        assertFails("NoSuchKey", put(SMALL), stored("other"), Response.error(404, "NoSuchKey"));
    }

    @Test
    void anUploadInPartsMustEndWhereItsContentEnds() throws IOException {
        assertThat(run(put(LARGE), BEGUN, FIRST_PART, LAST_PART, COMPLETED, range("12-12/13", "c")))
                .isEqualTo(5);
        assertFails("NoSuchKey", put(LARGE), BEGUN, FIRST_PART, LAST_PART, COMPLETED,
                Response.error(404, "NoSuchKey"));
        assertFails("InvalidRange", put(LARGE), BEGUN, FIRST_PART, LAST_PART, COMPLETED,
                Response.error(416, "InvalidRange"));
    }

    @Test
    void anUploadWithAnUnconfirmedPartIsReadBackWhole() {
        assertFails("read back with other bytes", put(LARGE), BEGUN, stored("other"), LAST_PART, COMPLETED,
                range("0-12/13", "x123456789abc"));
    }

    // ---- listings

    @Test
    void aListingContinuesThroughEmptyPagesAndNeedsOnlyKeys() throws IOException {
        assertThat(list(page(next("1"), "c/a"), page(next("2")), page(COMPLETE, "c/b"))).containsExactly(
                new StoredObject("a", 0, Long.MAX_VALUE), new StoredObject("b", 0, Long.MAX_VALUE));
    }

    @Test
    void aStoreMayOmitThatAPageWithRoomIsNotTruncated() throws IOException {
        assertThat(list(page("<Name>segments</Name><MaxKeys>2</MaxKeys>", "c/a"))).hasSize(1);
        assertFails("does not state whether it is complete", store -> store.list("", _ -> {}),
                page("<Name>segments</Name><MaxKeys>2</MaxKeys>", "c/a", "c/b"));
    }

    @Test
    void aListingThatMayBeIncompleteFails() {
        Operation list = store -> store.list("", _ -> {});
        assertFails("no continuation token", list, page(TRUNCATED, "c/a"));
        assertFails("repeats a continuation token", list, page(next("1")));
        assertFails("is not a listing", list, page(next("1"), "c/a"), Response.ok(""));
        assertFails("fewer entries", list, page(COMPLETE + "<KeyCount>2</KeyCount>", "c/a"));
        assertFails("requested prefix", list, page(COMPLETE, "d"));
        assertFails("requested prefix", list, page(COMPLETE + "<Contents><Size>1</Size></Contents>"));
        assertFails("not in the order", list, page(COMPLETE, "c/manifest-2", "c/manifest-1"));
    }

    @Test
    void foldersMayBeListedInTheOrderOfDirectories() throws IOException {
        assertThat(list(page(COMPLETE, "c/orders/1", "c/orders-eu/1"))).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<Size>many</Size>", "<LastModified>yesterday</LastModified>",
        "<LastModified>+999999999-01-01T00:00:00Z</LastModified>", "<Size>"})
    void aListingThatCannotBeParsedFails(String field) {
        assertFails("the store at", store -> store.list("", _ -> {}),
                page(COMPLETE + "<Contents><Key>c/a</Key>" + field + "</Contents>"));
    }

    @Test
    void aDocumentHasABoundedSize() {
        assertFails("more than", store -> store.list("", _ -> {}),
                page(COMPLETE + " ".repeat(ResponseValidator.MAX_DOCUMENT_BYTES)));
    }

    @Test
    void listingsOfUploadsAndPartsAreCheckedInTheSameWay() throws IOException {
        String upload = "<Upload><Key>c/a</Key><UploadId>1</UploadId></Upload>";
        Response one = Response
                .ok("<ListMultipartUploadsResult>" + COMPLETE + upload + "</ListMultipartUploadsResult>");
        Operation list = store -> store.incompleteUploads("");
        assertFails("no continuation token", list,
                Response.ok("<ListMultipartUploadsResult>" + TRUNCATED + upload
                        + "</ListMultipartUploadsResult>"));
        assertFails("requested prefix", store -> store.incompleteUploads("b"), one);
        assertFails("no continuation token", list, one,
                Response.ok("<ListPartsResult>" + TRUNCATED + "</ListPartsResult>"));
        assertFails("no bucket", list, one, Response.error(404, "NoSuchBucket"));
        run(store -> assertThat(store.incompleteUploads("")).isEmpty(), one,
                Response.error(404, "NoSuchUpload"));
        run(store -> assertThat(store.incompleteUploads("").getFirst().parts().modifiedMs())
                .isEqualTo(Long.MAX_VALUE),
                one, Response.ok("<ListPartsResult>" + COMPLETE + "<Part/></ListPartsResult>"));
    }

    // ---- reads

    @ParameterizedTest
    @ValueSource(strings = {"0-3/100", "11-14/100", "10-12/100", "10-12/*", "10-3/4", "many"})
    void anotherRangeThanTheRequestedOneFails(String range) {
        assertFails("not the requested part", store -> store.read("a", 10, 4), range(range, "0123"));
    }

    @Test
    void aBodyThatIsShorterThanItsRangeFails() {
        assertFails("ended after 2 of 4 bytes", store -> store.read("a", 10, 4), range("10-13/100", "01"));
        assertFails("ended after 0 of 4 bytes", store -> store.read("a", 10, 4), range("10-13/100", ""));
    }

    @Test
    void status404AloneDoesNotMeanThatAnObjectIsMissing() {
        assertFails("404", store -> store.read("a", 0, 1),
                new Response(404, Map.of(), "<html>Not found</html>", 0));
    }

    @Test
    void theTextOfAStoreStaysOnOneLine() {
        assertFails("(a b, HTTP status 400)", store -> store.read("a", 0, 1), Response.error(400, "a\nb"));
    }
}
