package io.tidemark.replication.s3;

import io.tidemark.replication.objectstore.ObjectStore.Content;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;
import software.amazon.awssdk.utils.BinaryUtils;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Uploads objects: small ones by one request, others in parts. What a process leaves that dies between two parts is not
 * visible, but occupies space until a sweep or a lifecycle rule of the bucket aborts it.
 *
 * <p>Each request has the MD5 of its bytes, which a store returns as the ETag. A response without an ETag is a failure. If
 * the ETag is something else and encryption does not explain that, the object is read back.
 */
final class S3Upload {
    /** A part that fails is sent again, so it should be small beside a segment; S3 wants at least 5 MiB. */
    static final long PART_BYTES = 16 << 20;

    private static final int MAX_PARTS = 10_000;
    /** The client reads a few KiB at a time. */
    private static final int READ_BYTES = 1 << 17;

    private static final int READ_BACK_BYTES = 4 << 20;

    private static final String TYPE = "application/octet-stream";

    private record SentPart(CompletedPart part, boolean isConfirmed) {}

    private final S3Client client;
    private final String bucket;
    private final long partBytes;

    S3Upload(S3Client client, String bucket, long partBytes) {
        this.client = client;
        this.bucket = bucket;
        this.partBytes = partBytes;
    }

    void run(String key, Content content) {
        if (content.size() <= partBytes)
            uploadWhole(key, content);
        else
            uploadParts(key, content);
    }

    private void uploadWhole(String key, Content content) {
        byte[] md5 = md5(content, 0, content.size());
        PutObjectResponse response;
        try {
            response = client.putObject(
                    request -> request.bucket(bucket).key(key).contentMD5(BinaryUtils.toBase64(md5)),
                    body(content, 0, content.size()));
        } catch (SdkClientException e) {
            throw S3Failure.mayHideRefusal(e) ? refusalOr(e, key) : e;
        }
        if (!confirms(response.eTag(), response.serverSideEncryptionAsString(), md5))
            readBack(key, content, 0);
    }

    /** Asks for the reason with a request that needs the same rights, but has no body and changes no object. */
    private RuntimeException refusalOr(SdkClientException failure, String key) {
        try {
            abort(key, beginParts(key), failure);
        } catch (S3Exception refusal) {
            refusal.addSuppressed(failure);
            return refusal;
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private String beginParts(String key) {
        return required("an upload id",
                client.createMultipartUpload(request -> request.bucket(bucket).key(key)).uploadId());
    }

    private void uploadParts(String key, Content content) {
        String id = beginParts(key);
        List<SentPart> sent;
        try {
            sent = sendParts(key, id, content);
            List<CompletedPart> parts = sent.stream().map(SentPart::part).toList();
            required("an ETag", client.completeMultipartUpload(request -> request.bucket(bucket).key(key)
                    .uploadId(id).multipartUpload(upload -> upload.parts(parts))).eTag());
        } catch (RuntimeException e) {
            abort(key, id, e);
            throw e;
        }
        // Stores differ in the ETag of the whole. If it has confirmed parts, its last byte shows that it has them all.
        readBack(key, content, sent.stream().allMatch(SentPart::isConfirmed) ? content.size() - 1 : 0);
    }

    private List<SentPart> sendParts(String key, String id, Content content) {
        long size = content.size();
        long length = Math.max(partBytes, Math.ceilDiv(size, MAX_PARTS));
        List<SentPart> parts = new ArrayList<>();
        for (long position = 0; position < size; position += length) {
            int number = parts.size() + 1;
            long bytes = Math.min(length, size - position);
            byte[] md5 = md5(content, position, bytes);
            UploadPartResponse response = client.uploadPart(
                    request -> request.bucket(bucket).key(key).uploadId(id).partNumber(number)
                            .contentMD5(BinaryUtils.toBase64(md5)),
                    body(content, position, bytes));
            parts.add(new SentPart(CompletedPart.builder().partNumber(number).eTag(response.eTag()).build(),
                    confirms(response.eTag(), response.serverSideEncryptionAsString(), md5)));
        }
        return parts;
    }

    /** With a key of KMS the ETag is no MD5; the store has compared the bytes with the one of the request. */
    private static boolean confirms(@Nullable String eTag, @Nullable String encryption, byte[] md5) {
        return required("an ETag", eTag).replace("\"", "").equalsIgnoreCase(BinaryUtils.toHex(md5))
                || (encryption != null && encryption.startsWith("aws:kms"));
    }

    private static String required(String field, @Nullable String value) {
        if (value == null || value.isBlank())
            throw new InvalidResponseException("it does not confirm the upload with " + field);
        return value;
    }

    /** Compares an object with its content, from a position to the end. */
    private void readBack(String key, Content content, long from) {
        long size = content.size();
        for (long position = from; position < size; position += READ_BACK_BYTES) {
            int length = (int) Math.min(READ_BACK_BYTES, size - position);
            byte[] expected = new byte[length];
            int count = new ContentStream(content, position, length).read(expected, 0, length);
            // One byte more at the end shows an object that is too long.
            ByteBuffer found = read(key, position, position + length == size ? length + 1 : length);
            if (!found.equals(ByteBuffer.wrap(expected, 0, count)))
                throw new InvalidResponseException(
                        "an object was read back with other bytes than were uploaded");
        }
    }

    private ByteBuffer read(String key, long position, int length) {
        RangeReceiver receiver = new RangeReceiver(position, length, ByteBuffer::allocate);
        return client.getObject(request -> request.bucket(bucket).key(key).range(receiver.range()), receiver);
    }

    private void abort(String key, String id, RuntimeException cause) {
        try {
            client.abortMultipartUpload(request -> request.bucket(bucket).key(key).uploadId(id));
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    /** Returns the one checksum that every store with S3's API compares with what it has received. */
    private static byte[] md5(Content content, long position, long length) {
        try {
            return Md5Utils.computeMD5Hash(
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
