package io.tidemark.replication.s3;

import java.net.URI;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Clients of servers on this machine. Left to itself, Amazon's client looks for credentials and a region in the user's
 * files and at the address where Amazon's machines find their own; tests name both, and switch the search off.
 */
final class TestClients {
    static final String USER = "tidemark";
    static final String PASSWORD = "a password of the test";
    static final String REGION = "us-east-1";
    static final int ATTEMPTS = 3;

    private TestClients() {}

    /** Must run before the first client is made. */
    static void isolate() {
        System.setProperty("aws.disableEc2Metadata", "true");
        System.setProperty("aws.configFile", "/dev/null");
        System.setProperty("aws.sharedCredentialsFile", "/dev/null");
    }

    static S3Connection connection(URI endpoint) {
        return new S3Connection(Optional.of(endpoint), Optional.of(REGION), true);
    }

    /** As the product's, with a user of the test and without pauses between attempts. */
    static S3Client client(S3Connection connection, String password) {
        return client(connection, password, each -> {});
    }

    /** As {@link #client(S3Connection, String)}, with other settings. */
    static S3Client client(S3Connection connection, String password,
            Consumer<ClientOverrideConfiguration.Builder> settings) {
        isolate();
        S3ClientBuilder builder = S3ClientFactory.builder(connection)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, password)));
        ClientOverrideConfiguration.Builder changed = builder.overrideConfiguration().toBuilder()
                .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder().maxAttempts(ATTEMPTS)
                        .backoffStrategy(BackoffStrategy.retryImmediately())
                        .throttlingBackoffStrategy(BackoffStrategy.retryImmediately()).build());
        settings.accept(changed);
        return builder.overrideConfiguration(changed.build()).build();
    }
}
