package io.tidemark.testing.cluster;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.blobstore.BlobStore;
import org.gaul.s3proxy.blobstore.S3Exceptions;
import org.gaul.s3proxy.nio2blob.FilesystemNio2BlobStore;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/** A bucket of a server in this JVM that speaks S3's protocol, keeps its objects in a directory, and can fail. */
public final class S3Bucket implements AutoCloseable {
    private static final String NAME = "archive";
    private static final String USER = "tidemark";
    private static final String PASSWORD = "of-the-test";
    private static final int SERVICE_UNAVAILABLE = 503;

    /** With these, Amazon's client looks for credentials nowhere else. */
    static final Map<String, String> ENVIRONMENT = Map.of("AWS_ACCESS_KEY_ID", USER, "AWS_SECRET_ACCESS_KEY",
            PASSWORD,
            "AWS_EC2_METADATA_DISABLED", "true", "AWS_CONFIG_FILE", "/dev/null",
            "AWS_SHARED_CREDENTIALS_FILE", "/dev/null");

    /** The server calls one of these for each request that the nodes send. */
    private static final Set<String> REQUESTS = Set.of("list", "getBlob", "putBlob", "removeBlobs",
            "initiateMultipartUpload", "uploadMultipartPart", "completeMultipartUpload");

    /** Something that happens in the middle of a request. */
    public interface Interruption {
        void run() throws Exception;
    }

    private final BlobStore blobs;
    private final AtomicReference<@Nullable Interruption> beforeNextPart = new AtomicReference<>();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile int failEvery;
    private volatile int delayMs;
    private S3Proxy server;
    private final int port;

    public S3Bucket(Path directory) throws Exception {
        blobs = new FilesystemNio2BlobStore(Files.createDirectories(directory).toString());
        blobs.createContainer(NAME);
        port = FreePorts.take(1).getFirst();
        server = start(PASSWORD);
    }

    private S3Proxy start(String password) throws Exception {
        BlobStore faulty = (BlobStore) Proxy.newProxyInstance(BlobStore.class.getClassLoader(),
                new Class<?>[] {BlobStore.class}, (_, method, arguments) -> call(method, arguments));
        S3Proxy started = S3Proxy.builder().blobStore(faulty).endpoint(endpoint())
                .awsAuthentication(AuthenticationType.AWS_V4, USER, password).stopTimeout(0).build();
        started.start();
        return started;
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
        Interruption due = method.getName().equals("uploadMultipartPart") ? beforeNextPart.getAndSet(null)
                : null;
        if (due != null)
            due.run();
        if (REQUESTS.contains(method.getName()))
            Pause.ms(delayMs);
        int every = failEvery;
        if (every > 0 && REQUESTS.contains(method.getName()) && requests.incrementAndGet() % every == 0) {
            failures.incrementAndGet();
            throw S3Exceptions.fromStatusCode(SERVICE_UNAVAILABLE);
        }
        try {
            return method.invoke(blobs, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private URI endpoint() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** The lines of a node's file that name this bucket. */
    public String settings() {
        return """
                remote.log.storage.url=s3://%s/cluster
                remote.log.storage.s3.endpoint=%s
                remote.log.storage.s3.region=us-east-1
                remote.log.storage.s3.path.style.access=true
                """.formatted(NAME, endpoint());
    }

    /** Answers every {@code n}th request with an error; 0 ends that. */
    public void failEvery(int n) {
        failEvery = n;
    }

    /** Answers each request so much later. */
    public void delay(int ms) {
        delayMs = ms;
    }

    /** Runs something once, when the next part of a large object arrives. */
    public void beforeNextPart(Interruption interruption) {
        beforeNextPart.set(interruption);
    }

    public long failures() {
        return failures.get();
    }

    /** Closes the server's port, until {@link #comeBack}. */
    public void goAway() throws Exception {
        server.stop();
    }

    /** Refuses the credentials of the nodes, until {@link #comeBack}. */
    public void changePassword() throws Exception {
        server.stop();
        server = start("another");
    }

    public void comeBack() throws Exception {
        server.stop();
        server = start(PASSWORD);
    }

    /** Returns the names of all objects, without the prefix of the cluster. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        String token = null;
        do {
            ListObjectsV2Response page = blobs
                    .list(ListObjectsV2Request.builder().bucket(NAME).continuationToken(token).build());
            page.contents().stream().map(each -> each.key().substring(each.key().indexOf('/') + 1))
                    .filter(each -> !each.isEmpty() && !each.endsWith("/")).forEach(names::add);
            token = page.nextContinuationToken();
        } while (token != null);
        return names;
    }

    /** The number of uploads in parts that were neither completed nor aborted. */
    public int incompleteUploads() {
        return blobs.listMultipartUploads(NAME).size();
    }

    /** Stores an object with one byte. */
    public void put(String name) {
        blobs.putBlob(
                PutObjectRequest.builder().bucket(NAME).key("cluster/" + name).contentLength(1L).build(),
                new ByteArrayInputStream(new byte[1]));
    }

    @Override
    public void close() throws IOException {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IOException("the S3 server does not stop", e);
        }
        blobs.close();
    }
}
