package io.tidemark.replication.s3;

import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsRequest;
import software.amazon.awssdk.services.s3.model.ListMultipartUploadsResponse;
import software.amazon.awssdk.services.s3.model.ListPartsRequest;
import software.amazon.awssdk.services.s3.model.ListPartsResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchUploadException;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Finds and aborts the multipart uploads of a bucket that have not ended. */
record S3IncompleteUploads(S3Client client, RemoteStorageUrl.Bucket bucket) {
    /** @param prefix with that of the bucket */
    List<MultipartUpload> list(String prefix) {
        List<MultipartUpload> found = new ArrayList<>();
        Pagination pagination = new Pagination();
        ListMultipartUploadsRequest.Builder request = ListMultipartUploadsRequest.builder()
                .bucket(bucket.name()).prefix(prefix);
        ListMultipartUploadsResponse page;
        do {
            page = client.listMultipartUploads(request.build());
            found.addAll(page.uploads());
            request.keyMarker(page.nextKeyMarker()).uploadIdMarker(page.nextUploadIdMarker());
        } while (pagination.hasNext(isTruncated(page.isTruncated(), page.bucket()),
                Objects.toString(page.nextKeyMarker(), "")
                        + Objects.toString(page.nextUploadIdMarker(), "")));
        // An upload of another prefix may be another cluster's.
        if (found.stream()
                .anyMatch(each -> each.uploadId() == null || each.key() == null
                        || !each.key().startsWith(prefix)))
            throw new InvalidResponseException(
                    "a listing has an upload without an id or the requested prefix");
        return found;
    }

    /** Returns what has arrived of an upload; nothing if it has ended meanwhile. */
    Optional<StoredObject> describe(MultipartUpload upload) {
        List<Part> parts;
        try {
            parts = partsOf(upload);
        } catch (S3Exception e) {
            if (e.statusCode() == HttpStatusCode.NOT_FOUND
                    && S3Failure.codeOf(e).matches("NoSuch(Upload|Key)"))
                return Optional.empty();
            throw e;
        }
        long size = parts.stream().mapToLong(each -> Objects.requireNonNullElse(each.size(), 0L)).sum();
        long lastMs = parts.stream().mapToLong(each -> S3Listing.modifiedMs(each.lastModified())).max()
                .orElseGet(() -> S3Listing.modifiedMs(upload.initiated()));
        return Optional.of(new StoredObject(upload.key().substring(bucket.prefix().length()), size, lastMs));
    }

    private List<Part> partsOf(MultipartUpload upload) {
        List<Part> found = new ArrayList<>();
        Pagination pagination = new Pagination();
        ListPartsRequest.Builder request = ListPartsRequest.builder().bucket(bucket.name()).key(upload.key())
                .uploadId(upload.uploadId());
        ListPartsResponse page;
        do {
            page = client.listParts(request.build());
            found.addAll(page.parts());
            request.partNumberMarker(page.nextPartNumberMarker());
        } while (pagination.hasNext(isTruncated(page.isTruncated(), page.bucket()),
                Objects.toString(page.nextPartNumberMarker(), "")));
        return found;
    }

    /** Some stores omit the field if it is false; then the page must at least name the bucket. */
    private @Nullable Boolean isTruncated(@Nullable Boolean field, @Nullable String bucketName) {
        return (field == null && bucket.name().equals(bucketName)) ? Boolean.FALSE : field;
    }

    void abort(MultipartUpload upload) {
        try {
            client.abortMultipartUpload(
                    request -> request.bucket(bucket.name()).key(upload.key()).uploadId(upload.uploadId()));
        } catch (NoSuchUploadException ended) {
            // Its own process has completed or aborted it.
        }
    }
}
