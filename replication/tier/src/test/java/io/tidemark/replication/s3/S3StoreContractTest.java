package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.ObjectStore.IncompleteUpload;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.ObjectStoreContract;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests a store in a whole bucket and in a part of one. */
@ParameterizedClass
@ValueSource(strings = {"", "kafka/prod/"})
final class S3StoreContractTest implements ObjectStoreContract {
    /** The least that S3 permits. */
    private static final int PART_BYTES = 5 << 20;

    private final RemoteStorageUrl.Bucket bucket;
    private @Nullable S3Server server;
    private @Nullable ObjectStore store;

    S3StoreContractTest(String prefix) {
        bucket = new RemoteStorageUrl.Bucket(S3Server.BUCKET, prefix);
    }

    @BeforeEach
    void open() throws Exception {
        server = new S3Server();
        S3Connection connection = TestClients.connection(server.endpoint());
        store = S3Store.of(TestClients.client(connection, TestClients.PASSWORD), bucket, connection,
                PART_BYTES);
    }

    @AfterEach
    void close() {
        store().close();
        S3Server running = Objects.requireNonNull(server);
        int openUploads = running.openUploads();
        running.close();
        assertThat(openUploads).as("uploads that were not aborted").isZero();
    }

    @Test
    void anUploadWhoseProcessHasDiedIsFoundAndAborted() throws IOException {
        S3Connection connection = TestClients.connection(Objects.requireNonNull(server).endpoint());
        try (S3Client died = TestClients.client(connection, TestClients.PASSWORD)) {
            for (String name : List.of("topics/a", "other/b")) {
                String key = bucket.prefix() + name;
                String id = died.createMultipartUpload(request -> request.bucket(bucket.name()).key(key))
                        .uploadId();
                died.uploadPart(request -> request.bucket(bucket.name()).key(key).uploadId(id).partNumber(1),
                        RequestBody.fromBytes(new byte[100]));
            }
        }
        assertThat(store().incompleteUploads("topics/")).extracting(IncompleteUpload::parts)
                .extracting(StoredObject::name, StoredObject::size).containsExactly(tuple("topics/a", 100L));
        for (IncompleteUpload each : store().incompleteUploads("")) {
            each.abort().run();
            each.abort().run();
        }
    }

    @Override
    public ObjectStore store() {
        return Objects.requireNonNull(store);
    }

    @Override
    public int largeBytes() {
        return 2 * PART_BYTES + 100;
    }
}
