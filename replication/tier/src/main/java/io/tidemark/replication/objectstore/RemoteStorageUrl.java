package io.tidemark.replication.objectstore;

import io.tidemark.common.config.key.KafkaType;
import io.tidemark.common.config.key.Unit;
import io.tidemark.common.config.key.ValueType;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Where the segments of tiered storage are: {@code s3://BUCKET/PREFIX} or {@code file:///DIRECTORY}. */
public sealed interface RemoteStorageUrl {
    ValueType<RemoteStorageUrl> TYPE = new ValueType<>(KafkaType.STRING, Unit.NONE,
            "s3://BUCKET, s3://BUCKET/PREFIX or file:///DIRECTORY", RemoteStorageUrl::parse,
            RemoteStorageUrl::toString);

    /** Only characters that no store and no proxy before one encodes differently. */
    Pattern S3 = Pattern.compile("s3://(?<bucket>[A-Za-z0-9][\\w.-]{2,62})(?<prefix>(/[\\w.=-]+){0,16})/?");

    /** Leaves enough of a key's 1,024 bytes to the names of objects. */
    int MAX_PREFIX_CHARS = 256;

    /**
     * A bucket of an S3 store.
     *
     * @param prefix what all names of objects begin with: empty, or ending with a slash
     */
    record Bucket(String name, String prefix) implements RemoteStorageUrl {
        @Override
        public String toString() {
            return "s3://" + name + (prefix.isEmpty() ? "" : "/" + prefix.substring(0, prefix.length() - 1));
        }
    }

    /** A directory that all brokers see, such as one on NFS. */
    record Directory(Path path) implements RemoteStorageUrl {
        @Override
        public String toString() {
            return path.toUri().toString().replaceAll("(?<!/)/$", "");
        }
    }

    /** Parses an address; returns null if it is invalid. */
    static @Nullable RemoteStorageUrl parse(String text) {
        Matcher s3 = S3.matcher(text);
        return s3.matches() ? bucket(s3.group("bucket"), s3.group("prefix")) : directory(text);
    }

    private static @Nullable RemoteStorageUrl bucket(String name, String path) {
        boolean hasDots = (path + "/").contains("/./") || (path + "/").contains("/../");
        if (hasDots || path.length() > MAX_PREFIX_CHARS)
            return null;
        return new Bucket(name, path.isEmpty() ? "" : path.substring(1) + "/");
    }

    private static @Nullable RemoteStorageUrl directory(String text) {
        try {
            URI uri = new URI(text);
            boolean isPlain = "file".equals(uri.getScheme()) && uri.getRawPath() != null
                    && uri.getRawAuthority() == null && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
            Path path = isPlain ? Path.of(uri).normalize() : Path.of("");
            return path.getNameCount() == 0 || !path.isAbsolute() ? null : new Directory(path);
        } catch (URISyntaxException | IllegalArgumentException invalid) {
            return null;
        }
    }
}
