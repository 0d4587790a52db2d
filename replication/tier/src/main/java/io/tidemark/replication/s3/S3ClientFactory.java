package io.tidemark.replication.s3;

import java.time.Duration;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.S3Configuration;

/** Configures Amazon's client. */
final class S3ClientFactory {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** How long a connection may be silent. */
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(20);

    /** Enough for a part of 16 MiB at 2 Mbit/s. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(70);

    /** The bound on an operation with its retries and the pauses between them. */
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(3);

    private static final int MAX_ATTEMPTS = 4;

    private S3ClientFactory() {}

    /** Returns a client that takes its credentials from the usual places, unless the caller sets others. */
    static S3ClientBuilder builder(S3Connection connection) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder().connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(SOCKET_TIMEOUT))
                .overrideConfiguration(each -> each.apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                        .addExecutionInterceptor(new ResponseValidator()).apiCallTimeout(CALL_TIMEOUT)
                        .retryStrategy(
                                AwsRetryStrategy.standardRetryStrategy().toBuilder().maxAttempts(MAX_ATTEMPTS)
                                        .build()))
                .serviceConfiguration(withoutExpectation().build())
                .forcePathStyle(connection.usesPathStyle());
        connection.region().map(Region::of).ifPresent(builder::region);
        connection.endpoint().ifPresent(endpoint -> withOldestRequests(builder.endpointOverride(endpoint)));
        return builder;
    }

    /** Java's HTTP client drops the body, and so the error code, of a refusal at {@code Expect: 100-continue}. */
    private static S3Configuration.Builder withoutExpectation() {
        return S3Configuration.builder().expectContinueEnabled(false);
    }

    /**
     * Other stores may not know the checksums that Amazon's has introduced since 2022, and some respond before they have
     * read the end of a body in signed chunks.
     */
    private static void withOldestRequests(S3ClientBuilder builder) {
        builder.serviceConfiguration(withoutExpectation().chunkedEncodingEnabled(false).build())
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .addPlugin(LegacyMd5Plugin.create()).putAuthScheme(new Md5Signing());
    }
}
