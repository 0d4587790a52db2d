package io.tidemark.replication.s3;

import io.tidemark.replication.objectstore.ArchivedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.InvalidObjectStateException;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Keeps objects in a bucket of a store with S3's API. An operation succeeds only if the response confirms it: status 200
 * alone may also come from a proxy, from another service at that address, or from a store that fails after it has sent it.
 */
final class S3Store implements ObjectStore {
    /** The most names that a request to delete objects may have. */
    private static final int MAX_DELETIONS = 1000;

    private static final int RANGE_NOT_SATISFIABLE = 416;

    private final S3Client client;
    private final RemoteStorageUrl.Bucket bucket;
    private final S3Upload upload;
    private final S3IncompleteUploads incomplete;
    private final S3Failure failure;

    private S3Store(S3Client client, RemoteStorageUrl.Bucket bucket, S3Upload upload, S3Failure failure) {
        this.client = client;
        this.bucket = bucket;
        this.upload = upload;
        this.incomplete = new S3IncompleteUploads(client, bucket);
        this.failure = failure;
    }

    static S3Store open(RemoteStorageUrl.Bucket bucket, S3Connection connection) throws IOException {
        try {
            return of(S3ClientFactory.builder(connection).build(), bucket, connection, S3Upload.PART_BYTES);
        } catch (RuntimeException e) {
            throw new S3Failure(connection, bucket.name()).describe(e);
        }
    }

    /** Creates a store that uploads objects in parts of {@code partBytes}, and closes the client in the end. */
    static S3Store of(S3Client client, RemoteStorageUrl.Bucket bucket, S3Connection connection,
            long partBytes) {
        return new S3Store(client, bucket, new S3Upload(client, bucket.name(), partBytes),
                new S3Failure(connection, bucket.name()));
    }

    @Override
    public void put(String name, Content content) throws IOException {
        run(() -> upload.run(key(name), content));
    }

    @Override
    public void putIfAbsent(String name, Content content) throws IOException {
        // Some stores ignore the condition, and others reject it.
        if (!exists(name) && !new S3ConditionalPut(client, bucket.name(), failure).run(key(name), content))
            put(name, content);
    }

    @Override
    public ByteBuffer read(String name, long position, int length) throws IOException {
        return read(name, position, length, ByteBuffer::allocate);
    }

    @Override
    public void read(String name, long position, ByteBuffer target) throws IOException {
        ByteBuffer received = read(name, position, target.remaining(),
                size -> target.slice(target.position(), size));
        target.position(target.position() + received.remaining());
    }

    private ByteBuffer read(String name, long position, int length, IntFunction<ByteBuffer> memory)
            throws IOException {
        RangeReceiver receiver = new RangeReceiver(position, length, memory);
        try {
            return client.getObject(
                    request -> request.bucket(bucket.name()).key(key(name)).range(receiver.range()),
                    receiver);
        } catch (NoSuchKeyException e) {
            throw (IOException) new NoSuchFileException(name).initCause(e);
        } catch (InvalidObjectStateException e) {
            throw (IOException) new ArchivedObjectException(name).initCause(e);
        } catch (RuntimeException e) {
            if (e instanceof S3Exception response && response.statusCode() == RANGE_NOT_SATISFIABLE)
                return ByteBuffer.allocate(0);
            throw failure.describe(e);
        }
    }

    @Override
    public void list(String prefix, Consumer<StoredObject> sink) throws IOException {
        S3Listing listing = new S3Listing(client, bucket, prefix);
        while (!listing.isComplete())
            call(listing::nextPage).forEach(sink);
    }

    @Override
    public List<IncompleteUpload> incompleteUploads(String prefix) throws IOException {
        List<IncompleteUpload> found = new ArrayList<>();
        for (MultipartUpload each : call(() -> incomplete.list(key(prefix))))
            call(() -> incomplete.describe(each)).ifPresent(
                    parts -> found.add(new IncompleteUpload(parts, () -> run(() -> incomplete.abort(each)))));
        return found;
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        List<ObjectIdentifier> keys = new ArrayList<>();
        for (String name : names)
            keys.add(ObjectIdentifier.builder().key(key(name)).build());
        for (int from = 0; from < keys.size(); from += MAX_DELETIONS)
            deleteBatch(keys.subList(from, Math.min(keys.size(), from + MAX_DELETIONS)));
    }

    /** It is not quiet, since some stores then answer without a body, which confirms nothing. */
    private void deleteBatch(List<ObjectIdentifier> keys) throws IOException {
        DeleteObjectsResponse response = call(() -> client.deleteObjects(
                request -> request.bucket(bucket.name()).delete(batch -> batch.objects(keys).quiet(false))));
        if (response.hasErrors() && !response.errors().isEmpty())
            throw failure.ofDeletion(response.errors(), keys.size());
    }

    /**
     * Sends requests. Amazon's client throws all kinds of unchecked exceptions for a response that it cannot parse, and
     * one that escaped would halt the node.
     */
    private <T> T call(Supplier<T> requests) throws IOException {
        try {
            return requests.get();
        } catch (UnreadableContentException e) {
            throw e.getCause();
        } catch (RuntimeException e) {
            throw failure.describe(e);
        }
    }

    private void run(Runnable requests) throws IOException {
        call(() -> {
            requests.run();
            return true;
        });
    }

    private String key(String name) {
        return bucket.prefix() + name;
    }

    @Override
    public void close() {
        client.close();
    }
}
