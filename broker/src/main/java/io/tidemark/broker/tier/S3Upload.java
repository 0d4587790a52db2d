package io.tidemark.broker.tier;

import io.tidemark.replication.tier.ObjectStore.Content;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Uploads objects: small ones by one request, others in parts. What a process leaves that dies between two parts is not
 * visible, but occupies space until a sweep or a lifecycle rule of the bucket aborts it.
 */
final class S3Upload {
    /** A part that fails is sent again, so it should be small beside a segment; S3 wants at least 5 MiB. */
    static final long PART_BYTES = 16 << 20;

    private static final int MAX_PARTS = 10_000;
    /** The client reads a few KiB at a time. */
    private static final int READ_BYTES = 1 << 17;

    private static final String TYPE = "application/octet-stream";

    private final S3Client client;
    private final String bucket;
    private final long partBytes;

    S3Upload(S3Client client, String bucket, long partBytes) {
        this.client = client;
        this.bucket = bucket;
        this.partBytes = partBytes;
    }

    void run(String key, Content content) throws IOException {
        long size = content.size();
        try {
            if (size <= partBytes)
                client.putObject(request -> request.bucket(bucket).key(key).contentMD5(md5(content, 0, size)),
                        body(content, 0, size));
            else
                uploadParts(key, content, size);
        } catch (UnreadableContentException e) {
            throw e.getCause();
        }
    }

    private void uploadParts(String key, Content content, long size) {
        String id = client.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId();
        try {
            List<CompletedPart> parts = sendParts(key, id, content, size);
            client.completeMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(id)
                    .multipartUpload(upload -> upload.parts(parts)));
        } catch (SdkException | UnreadableContentException e) {
            abort(key, id, e);
            throw e;
        }
    }

    private List<CompletedPart> sendParts(String key, String id, Content content, long size) {
        long length = Math.max(partBytes, Math.ceilDiv(size, MAX_PARTS));
        List<CompletedPart> parts = new ArrayList<>();
        for (long position = 0; position < size; position += length) {
            int number = parts.size() + 1;
            long bytes = Math.min(length, size - position);
            String md5 = md5(content, position, bytes);
            String tag = client.uploadPart(
                    request -> request.bucket(bucket).key(key).uploadId(id).partNumber(number)
                            .contentMD5(md5),
                    body(content, position, bytes)).eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        }
        return parts;
    }

    private void abort(String key, String id, RuntimeException cause) {
        try {
            client.abortMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(id));
        } catch (SdkException e) {
            cause.addSuppressed(e);
        }
    }

    /** Returns the one checksum that every store with S3's API compares with what it has received. */
    private static String md5(Content content, long position, long length) {
        try {
            return Md5Utils.md5AsBase64(
                    new BufferedInputStream(new ContentStream(content, position, length), READ_BYTES));
        } catch (IOException e) {
            throw new UnreadableContentException(e);
        }
    }

    private static RequestBody body(Content content, long position, long length) {
        return RequestBody.fromContentProvider(
                () -> new BufferedInputStream(new ContentStream(content, position, length), READ_BYTES),
                length, TYPE);
    }
}
