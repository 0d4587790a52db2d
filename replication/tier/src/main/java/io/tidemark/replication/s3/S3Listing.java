package io.tidemark.replication.s3;

import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectStorageClass;
import software.amazon.awssdk.services.s3.model.S3Object;

/** One listing of the objects with a prefix, page by page. It ends only with a page that states that it is the last. */
final class S3Listing {
    private final S3Client client;
    private final RemoteStorageUrl.Bucket bucket;
    private final String prefix;
    private final Pagination pagination = new Pagination();
    private @Nullable String token;
    private String lastKey = "";
    private boolean isComplete;

    /** @param prefix without that of the bucket */
    S3Listing(S3Client client, RemoteStorageUrl.Bucket bucket, String prefix) {
        this.client = client;
        this.bucket = bucket;
        this.prefix = bucket.prefix() + prefix;
    }

    boolean isComplete() {
        return isComplete;
    }

    List<StoredObject> nextPage() {
        ListObjectsV2Response page = client
                .listObjectsV2(
                        request -> request.bucket(bucket.name()).prefix(prefix).continuationToken(token));
        token = page.nextContinuationToken();
        isComplete = !pagination.hasNext(isTruncated(page), token);
        if (page.keyCount() != null
                && page.keyCount() > page.contents().size() + page.commonPrefixes().size())
            throw new InvalidResponseException("a listing has fewer entries than its KeyCount");
        List<StoredObject> objects = new ArrayList<>();
        for (S3Object each : page.contents())
            objects.add(new StoredObject(nameOf(each.key()), Objects.requireNonNullElse(each.size(), 0L),
                    modifiedMs(each.lastModified()), isArchived(each)));
        return objects;
    }

    private static boolean isArchived(S3Object object) {
        return object.storageClass() == ObjectStorageClass.GLACIER
                || object.storageClass() == ObjectStorageClass.DEEP_ARCHIVE;
    }

    /** Some stores omit the field if it is false; then the page must at least name the bucket, and not be full. */
    private @Nullable Boolean isTruncated(ListObjectsV2Response page) {
        if (page.nextContinuationToken() != null && !page.nextContinuationToken().isEmpty())
            return true;
        if (page.isTruncated() != null)
            return page.isTruncated();
        boolean hasRoom = page.maxKeys() != null && page.contents().size() < page.maxKeys();
        return (bucket.name().equals(page.name()) && hasRoom) ? Boolean.FALSE : null;
    }

    private String nameOf(@Nullable String key) {
        if (key == null || !key.startsWith(prefix))
            throw new InvalidResponseException("a listing has an entry without the requested prefix");
        if (isOutOfOrder(key))
            throw new InvalidResponseException("a listing is not in the order of its keys");
        lastKey = key;
        return key.substring(bucket.prefix().length());
    }

    /**
     * The last manifest of a folder is the one that counts. The order of folders does not matter, and differs in stores
     * that are built on directories; nor does that of names beyond ASCII, which no node writes.
     */
    private boolean isOutOfOrder(String key) {
        int folder = key.lastIndexOf('/') + 1;
        boolean isSameFolder = lastKey.lastIndexOf('/') + 1 == folder
                && key.regionMatches(0, lastKey, 0, folder);
        return isSameFolder && folder < key.length() && key.compareTo(lastKey) < 0
                && (key + lastKey).chars().allMatch(each -> each <= Byte.MAX_VALUE);
    }

    /** What has no time never counts as old enough to be deleted. */
    static long modifiedMs(@Nullable Instant time) {
        return time == null ? Long.MAX_VALUE : time.toEpochMilli();
    }
}
