package io.tidemark.replication.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.Parsed;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the keys that say where tiered storage keeps its segments. */
class RemoteStorageKeysTest {
    @Test
    void aBucketMayHaveAPrefix() {
        assertThat(url("s3://logs")).isEqualTo(new RemoteStorageUrl.Bucket("logs", ""));
        assertThat(url("s3://logs/")).isEqualTo(new RemoteStorageUrl.Bucket("logs", ""));
        assertThat(url("s3://logs/kafka/prod-1/"))
                .isEqualTo(new RemoteStorageUrl.Bucket("logs", "kafka/prod-1/"));
    }

    @Test
    void aDirectoryIsAbsolute() {
        assertThat(url("file:///mnt/segments"))
                .isEqualTo(new RemoteStorageUrl.Directory(Path.of("/mnt/segments")));
        assertThat(url("file:///mnt/a%20b/")).isEqualTo(new RemoteStorageUrl.Directory(Path.of("/mnt/a b")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://logs", "s3://logs/kafka/prod-1", "file:///mnt/segments",
        "file:///mnt/a%20b"})
    void anAddressIsReportedAsItWasWritten(String text) {
        assertThat(url(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"logs", "s3:logs", "s3://", "s3:///logs", "s3://logs?region=x",
        "s3://key:secret@logs",
        "s3://logs/../other", "s3://logs/a//b", "S3://logs", "https://logs.example.com",
        "file://mnt/segments",
        "file:///", "file:///a/..", "file:mnt", "/mnt/segments", "file:///mnt/a b", "file:///mnt#a"})
    void anythingElseIsRefusedInOneSentence(String text) {
        assertThat(problem(RemoteStorageKeys.REMOTE_LOG_STORAGE_URL, text))
                .isEqualTo("remote.log.storage.url is \"" + text
                        + "\", but must be s3://BUCKET, s3://BUCKET/PREFIX or file:///DIRECTORY");
    }

    @ParameterizedTest
    @ValueSource(strings = {"minio:9000", "http://", "ftp://minio", "http://minio:9000/bucket",
        "http://a:b@minio",
        "http://minio?x=1", "http://mi nio"})
    void anEndpointIsAnAddressWithoutAPath(String text) {
        assertThat(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_ENDPOINT.parse("http://minio:9000"))
                .isInstanceOf(Parsed.Good.class);
        assertThat(problem(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_ENDPOINT, text)).isEqualTo(
                "remote.log.storage.s3.endpoint is \"" + text
                        + "\", but must be http://HOST:PORT or https://HOST:PORT");
    }

    @Test
    void aRegionIsAName() {
        assertThat(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_REGION.parse("eu-central-1"))
                .isInstanceOf(Parsed.Good.class);
        assertThat(problem(RemoteStorageKeys.REMOTE_LOG_STORAGE_S3_REGION, "Frankfurt (EU)"))
                .endsWith("but must be the name of a region, such as eu-central-1");
    }

    private static RemoteStorageUrl url(String text) {
        return switch (RemoteStorageKeys.REMOTE_LOG_STORAGE_URL.parse(text)) {
            case Parsed.Good<Optional<RemoteStorageUrl>> good -> good.value().orElseThrow();
            case Parsed.Bad<Optional<RemoteStorageUrl>> bad -> throw new AssertionError(bad.problem());
        };
    }

    private static String problem(ConfigKey<?> key, String text) {
        return switch (key.parse(text)) {
            case Parsed.Good<?> good -> "accepted: " + good.value();
            case Parsed.Bad<?> bad -> bad.problem();
        };
    }
}
