package io.tidemark.replication.s3;

import io.tidemark.replication.objectstore.ObjectStore.Content;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** Uploads a small object with {@code If-None-Match: *}, so that it replaces none. */
record S3ConditionalPut(S3Client client, String bucket, S3Failure failure) {
    private static final int BAD_REQUEST = 400;
    private static final int PRECONDITION_FAILED = 412;
    private static final int NOT_IMPLEMENTED = 501;

    /** These come with status 400 too, but do not reject the condition: a plain upload could replace an object. */
    private static final Set<String> UNRELATED_CODES = Set.of("RequestTimeout", "IncompleteBody", "BadDigest",
            "ExpiredToken", "InvalidToken", "TokenRefreshRequired");

    /** Returns false if the store rejects conditional writes. */
    boolean run(String key, Content content) throws IOException {
        byte[] bytes = new byte[Math.toIntExact(content.size())];
        content.read(ByteBuffer.wrap(bytes), 0);
        try {
            client.putObject(request -> request.bucket(bucket).key(key).ifNoneMatch("*")
                    .contentMD5(Md5Utils.md5AsBase64(bytes)), RequestBody.fromBytes(bytes));
            return true;
        } catch (S3Exception e) {
            if (UNRELATED_CODES.contains(S3Failure.codeOf(e)))
                throw failure.describe(e);
            return switch (e.statusCode()) {
                case PRECONDITION_FAILED -> true; // another writer was first
                case NOT_IMPLEMENTED, BAD_REQUEST -> false;
                default -> throw failure.describe(e);
            };
        } catch (RuntimeException e) {
            throw failure
                    .describe(e instanceof SdkException known ? known : SdkException.create(e.toString(), e));
        }
    }
}
