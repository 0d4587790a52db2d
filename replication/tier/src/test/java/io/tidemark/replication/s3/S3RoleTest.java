package io.tidemark.replication.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ScriptedServer.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/** A node gets credentials for a role from STS, which is a server of the test. */
@DisabledIfEnvironmentVariable(named = "AWS_ACCESS_KEY_ID", matches = ".+", disabledReason = "has credentials of its own")
@DisabledIfEnvironmentVariable(named = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", matches = ".+", disabledReason = "has a role of its own")
@DisabledIfEnvironmentVariable(named = "AWS_CONTAINER_CREDENTIALS_FULL_URI", matches = ".+", disabledReason = "has a role of its own")
class S3RoleTest {
    private static final String ROLE = "arn:aws:iam::123456789012:role/archive";

    @TempDir
    Path directory;

    private final List<String> properties = new ArrayList<>();

    @BeforeEach
    void isolate() {
        TestClients.isolate();
        set("aws.region", TestClients.REGION); // without it, the client ignores the endpoint of STS
    }

    @AfterEach
    void restore() {
        properties.forEach(System::clearProperty);
        TestClients.isolate();
    }

    private void set(String property, String value) {
        properties.add(property);
        System.setProperty(property, value);
    }

    private void useWebIdentity() throws IOException {
        set("aws.roleArn", ROLE);
        set("aws.webIdentityTokenFile", Files.writeString(directory.resolve("token"), "a token").toString());
    }

    private void useProfile() throws IOException {
        set("aws.profile", "archive");
        set("aws.configFile", Files.writeString(directory.resolve("config"), """
                [profile archive]
                role_arn = %s
                source_profile = user
                [profile user]
                aws_access_key_id = user
                aws_secret_access_key = secret
                """.formatted(ROLE)).toString());
    }

    private static Response granted(String action) {
        return Response.ok("""
                <%1$sResponse><%1$sResult><Credentials><AccessKeyId>of-the-role</AccessKeyId>
                <SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken>
                <Expiration>2200-01-01T00:00:00Z</Expiration></Credentials></%1$sResult></%1$sResponse>
                """.formatted(action));
    }

    /** Reads an object with the credentials of the environment, and returns the signature that the store gets. */
    private String signatureWith(Response ofSts) throws IOException {
        try (ScriptedServer sts = new ScriptedServer(ofSts);
                ScriptedServer server = new ScriptedServer(Response.part("0"))) {
            set("aws.endpointUrlSts", sts.endpoint().toString());
            S3Connection connection = TestClients.connection(server.endpoint());
            try (ObjectStore store = S3Store.of(
                    S3ClientFactory.builder(connection)
                            .credentialsProvider(DefaultCredentialsProvider.builder().build()).build(),
                    new RemoteStorageUrl.Bucket(S3Server.BUCKET, ""), connection, S3Upload.PART_BYTES)) {
                store.read("a", 0, 1);
            }
            return server.lastAuthorization();
        }
    }

    @Test
    void aWebIdentityTokenIsExchangedForTheCredentialsOfItsRole() throws IOException {
        useWebIdentity();
        assertThat(signatureWith(granted("AssumeRoleWithWebIdentity"))).contains("Credential=of-the-role/");
    }

    @Test
    void theRoleOfAProfileIsAssumed() throws IOException {
        useProfile();
        assertThat(signatureWith(granted("AssumeRole"))).contains("Credential=of-the-role/");
    }

    @Test
    void aRefusedWebIdentityIsReportedWithTheReason() throws IOException {
        useWebIdentity();
        assertRefusalIsReported();
    }

    @Test
    void aRefusedProfileIsReportedWithTheReason() throws IOException {
        useProfile();
        assertRefusalIsReported();
    }

    private void assertRefusalIsReported() {
        Response refused = new Response(403, Map.of(), "<ErrorResponse><Error><Code>AccessDenied</Code>"
                + "<Message>Not authorized</Message></Error></ErrorResponse>", 0);
        assertThatThrownBy(() -> signatureWith(refused)).isInstanceOf(IOException.class)
                .hasMessageStartingWith("Failed to get credentials").hasMessageContaining("(Not authorized")
                .hasMessageNotContaining("CredentialsProvider");
    }

    @Test
    void withoutARoleTheLackOfCredentialsIsReported() {
        assertThatThrownBy(() -> signatureWith(granted("AssumeRole"))).isInstanceOf(IOException.class)
                .hasMessageStartingWith("The node has no credentials").hasMessageContaining("AWS_PROFILE");
    }
}
