package io.tidemark.common.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.sasl.SampleLoginPlugins.Employee;
import io.tidemark.common.sasl.SampleLoginPlugins.EmployeeBuilder;
import io.tidemark.common.sasl.SampleLoginPlugins.UserDirectory;
import io.tidemark.common.sasl.SampleLoginPlugins.VaultLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.login.Configuration;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.JaasUtils;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in with kafka-clients' own client side of each mechanism. */
class ServerMechanismsTest {
    private static final String LISTENER = "CLIENT";
    private static final TokenIssuer ISSUER = new TokenIssuer();
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    private static final String OAUTH = "listener.name.client.oauthbearer.sasl.jaas.config="
            + "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;";

    private AccessImage access = ClusterImage.EMPTY.access();

    private ServerMechanisms offered(String... lines) throws ConfigException {
        return ServerMechanisms.of(new DynamicBrokerConfig(config(lines), Map.of(), Map.of()), LISTENER,
                () -> access);
    }

    private static NodeConfig config(String... lines) {
        return NodeConfigs.of("listeners=CLIENT://:9092,CONTROLLER://:9093",
                "inter.broker.listener.name=CLIENT",
                "listener.security.protocol.map=CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                String.join("\n", lines));
    }

    @Test
    void theHandlerOfAnotherMechanismIsRefused() {
        assertThatThrownBy(() -> offered("sasl.enabled.mechanisms=SCRAM-SHA-512",
                "listener.name.client.scram-sha-512.sasl.server.callback.handler.class="
                        + "org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler"))
                .hasMessageContaining("must be org.apache.kafka.common.security.scram");
    }

    private static LoginProgress logIn(ServerMechanism mechanism, NodeConfig client)
            throws ConfigException, SaslException {
        try (NodeLogin login = NodeLogin.of(client, LISTENER, mechanism.mechanism().label())) {
            LoginExchange exchange = login.begin("localhost");
            ServerLogin server = mechanism.begin(LoginOrigin.LOCAL);
            LoginProgress progress = server.evaluate(exchange.begin());
            while (progress instanceof LoginProgress.Challenge(SaslToken token))
                progress = server.evaluate(exchange.respond(token.bytes()));
            if (progress instanceof LoginProgress.Complete complete && complete.token().bytes().length > 0)
                exchange.respond(complete.token().bytes());
            return progress;
        }
    }

    private static void assertRefused(LoginProgress progress, String cause) {
        assertThat(progress).isInstanceOfSatisfying(LoginProgress.Refused.class,
                refused -> assertThat(refused.objection().sentence()).contains(cause));
    }

    // ---- plug-ins

    private ServerMechanism withPlugins(String label) throws ConfigException {
        String prefix = "listener.name.client." + label.toLowerCase(Locale.ROOT) + ".";
        return offered("sasl.enabled.mechanisms=" + label,
                "principal.builder.class=" + EmployeeBuilder.class.getName(),
                prefix + "sasl.server.callback.handler.class=" + UserDirectory.class.getName(),
                "directory.password=of others", prefix + "directory.password=secret").find(label)
                .orElseThrow();
    }

    private static void assertEmployee(LoginProgress progress, String name) {
        assertThat(progress).isInstanceOfSatisfying(LoginProgress.Complete.class,
                complete -> assertThat(complete.principal())
                        .isEqualTo(new Employee(name + "@SASL_PLAINTEXT")));
    }

    @Test
    void aHandlerChecksPasswordsAndTheBuildersObjectIsKept() throws Exception {
        assertEmployee(logIn(withPlugins("PLAIN"), plainClient("ann", "secret")), "ann");
        assertRefused(logIn(withPlugins("PLAIN"), plainClient("ann", "wrong")), "did not accept User:ann");
        assertRefused(logIn(withPlugins("PLAIN"), plainClient("throw", "secret")), "the directory is down");
        String scram = "SCRAM-SHA-256";
        assertEmployee(logIn(withPlugins(scram), scramClient(scram, "secret")), "ann");
        assertRefused(logIn(withPlugins(scram), scramClient(scram, "wrong")), "did not accept User:ann");
    }

    @Test
    void pluginsSupplyTheNodesOwnCredentials() throws Exception {
        String handler = "listener.name.client.oauthbearer.sasl.login.callback.handler.class="
                + UserDirectory.class.getName();
        ServerMechanism tokens = withPlugins("OAUTHBEARER");
        assertEmployee(logIn(tokens, config(OAUTH, handler, "directory.password=secret")), "bearer");
        assertRefused(logIn(tokens, config(OAUTH, handler, "directory.password=wrong")),
                "did not accept its token");
        assertEmployee(
                logIn(withPlugins("PLAIN"),
                        config("listener.name.client.plain.sasl.jaas.config=" + PLAIN + ";",
                                "listener.name.client.plain.sasl.login.class=" + VaultLogin.class.getName())),
                "vault");
    }

    @ParameterizedTest
    @ValueSource(strings = {"principal.builder.class", "sasl.server.callback.handler.class",
        "sasl.login.callback.handler.class", "sasl.client.callback.handler.class", "sasl.login.class"})
    void aClassThatCannotBeLoadedStopsTheStart(String key) {
        for (String prefix : List.of("", "listener.name.client.", "listener.name.client.plain.")) {
            String[] lines = {"sasl.enabled.mechanisms=PLAIN", prefix + key + "=com.example.Strict",
                "listener.name.client.plain.sasl.jaas.config=" + PLAIN + ";"};
            assertThatThrownBy(() -> logIn(offered(lines).find("PLAIN").orElseThrow(), config(lines)))
                    .hasMessageContaining(key);
        }
    }

    // ---- PLAIN

    @Test
    void aUserInTheJaasLineLogsInByPlain() throws ConfigException, SaslException {
        ServerMechanism plain = offered("sasl.enabled.mechanisms=PLAIN",
                "listener.name.client.plain.sasl.jaas.config=" + PLAIN + " user_ann=\"secret\";")
                .find("PLAIN").orElseThrow();
        assertThat(logIn(plain, plainClient("ann", "secret"))).isInstanceOfSatisfying(
                LoginProgress.Complete.class,
                complete -> assertThat(complete.principal().getName()).isEqualTo("ann"));
        assertRefused(logIn(plain, plainClient("ann", "wrong")), "User:ann sent a wrong password");
        assertRefused(logIn(plain, plainClient("bob", "secret")), "User:bob is not in sasl.jaas.config");
        assertThat(logIn(plain, plainClient("ann", "wrong")))
                .isInstanceOfSatisfying(LoginProgress.Refused.class, refused -> assertThat(refused.message())
                        .contains("Authentication failed: Invalid username or password"));
    }

    private static NodeConfig plainClient(String user, String password) {
        return NodeConfigs
                .of("listener.name.client.plain.sasl.jaas.config=%s username=\"%s\" password=\"%s\";"
                        .formatted(PLAIN, user, password));
    }

    // ---- SCRAM

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aUserOfTheMetadataLogsInByScramUntilRemoved(String label)
            throws ConfigException, SaslException, GeneralSecurityException {
        ServerMechanism scram = offered("sasl.enabled.mechanisms=" + label).find(label).orElseThrow();
        assertRefused(logIn(scram, scramClient(label, "secret")), "User:ann has no credential for " + label);
        access = withUser("ann", "secret", label);
        assertThat(logIn(scram, scramClient(label, "secret"))).isInstanceOf(LoginProgress.Complete.class);
        assertRefused(logIn(scram, scramClient(label, "wrong")), "User:ann sent a wrong password");
        access = ClusterImage.EMPTY.access();
        assertRefused(logIn(scram, scramClient(label, "secret")), "User:ann has no credential for " + label);
    }

    private static NodeConfig scramClient(String label, String password) {
        return NodeConfigs.of("listener.name.client.%s.sasl.jaas.config=%s username=\"ann\" password=\"%s\";"
                .formatted(label, SCRAM, password));
    }

    private static AccessImage withUser(String user, String password, String label)
            throws GeneralSecurityException {
        ScramMechanism mechanism = ScramMechanism.forMechanismName(label);
        ScramCredential credential = new ScramFormatter(mechanism).generateCredential(password, 4096);
        ScramKey key = new ScramKey(user,
                io.tidemark.common.metadata.record.ScramMechanism.forNumber(mechanism.type()));
        return new AccessImage(ClusterImage.EMPTY.access().scram().plus(key, ScramCredentialChanged
                .newBuilder().setUser(user).setMechanism(key.mechanism())
                .setSalt(ByteString.copyFrom(credential.salt()))
                .setStoredKey(ByteString.copyFrom(credential.storedKey()))
                .setServerKey(ByteString.copyFrom(credential.serverKey()))
                .setIterations(credential.iterations()).build()), ClusterImage.EMPTY.access().aclsById(),
                ClusterImage.EMPTY.access().aclKeys(),
                ClusterImage.EMPTY.access().tokens(), ClusterImage.EMPTY.access().digests());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void theHolderOfADelegationTokenLogsInAsItsOwner(String label) throws ConfigException, SaslException {
        String secret = "delegation.token.secret.key=s3cret";
        TokenSecret madeWith = TokenSecret.of(NodeConfigs.of(secret)).orElseThrow();
        byte[] hmac = madeWith.hmac("t1");
        ServerMechanism scram = offered("sasl.enabled.mechanisms=" + label, secret).find(label).orElseThrow();
        assertRefused(logIn(scram, tokenHolder(label, hmac)), "there is no delegation token t1");
        access = ClusterImage.EMPTY.replay(MetadataRecord.newBuilder()
                .setDelegationTokenChanged(DelegationTokenChanged.newBuilder().setTokenId("t1")
                        .setOwner("User:ann").setRequester("User:ann").setExpiresAtMs(7)
                        .setRenewableUntilMs(9).setHmacDigest(TokenSecret.digest(hmac)))
                .build()).access();
        assertThat(logIn(scram, tokenHolder(label, hmac))).isInstanceOfSatisfying(
                LoginProgress.Complete.class, complete -> {
                    assertThat(complete.principal().getName()).isEqualTo("ann");
                    assertThat(complete.principal().tokenAuthenticated()).isTrue();
                    assertThat(complete.expiresAtMs()).hasValue(7);
                });
        assertThat(logIn(scram, tokenHolder(label, new byte[64]))).isInstanceOf(LoginProgress.Refused.class);
        ServerMechanism withNewSecret = offered("sasl.enabled.mechanisms=" + label,
                "delegation.token.secret.key=another").find(label).orElseThrow();
        assertRefused(logIn(withNewSecret, tokenHolder(label, hmac)), "there is no delegation token t1");
    }

    private static NodeConfig tokenHolder(String label, byte[] hmac) {
        return NodeConfigs.of(("listener.name.client.%s.sasl.jaas.config=%s username=\"t1\" password=\"%s\""
                + " tokenauth=\"true\";").formatted(label, SCRAM, Base64.getEncoder().encodeToString(hmac)));
    }

    // ---- OAUTHBEARER

    @Test
    void aTokenOfTheExpectedIssuerForThisAudienceLogsIn(@TempDir Path directory)
            throws ConfigException, IOException, JoseException {
        ServerMechanism oauth = offered(settings(ISSUER.publish(directory.resolve("keys"))))
                .find("OAUTHBEARER").orElseThrow();
        assertThat(logIn(oauth, tokenClient(directory, ISSUER.sign(TokenIssuer.claims("ann")))))
                .isInstanceOfSatisfying(LoginProgress.Complete.class, complete -> {
                    assertThat(complete.principal().getName()).isEqualTo("ann");
                    assertThat(complete.expiresAtMs()).isPresent();
                });

        JwtClaims other = TokenIssuer.claims("ann");
        other.setIssuer("https://other.example");
        assertRefused(logIn(oauth, tokenClient(directory, ISSUER.sign(other))),
                "its issuer does not match, https://other.example");
        other = TokenIssuer.claims("ann");
        other.setAudience("elsewhere");
        assertRefused(logIn(oauth, tokenClient(directory, ISSUER.sign(other))),
                "its audience does not match, elsewhere");
        other = TokenIssuer.claims("ann");
        other.setExpirationTimeMinutesInTheFuture(-1);
        assertRefused(logIn(oauth, tokenClient(directory, ISSUER.sign(other))), "it has expired");
        String forged = new TokenIssuer().sign(TokenIssuer.claims("ann"));
        assertRefused(logIn(oauth, tokenClient(directory, forged)), "its signature is invalid");
    }

    @Test
    void theKeysMayComeFromTheIssuersServer(@TempDir Path directory)
            throws ConfigException, IOException, JoseException {
        ISSUER.publish(directory.resolve("keys"));
        HttpServer server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), directory.toAbsolutePath(),
                SimpleFileServer.OutputLevel.NONE);
        server.start();
        try (ServerMechanisms offered = offered(
                settings("http://localhost:" + server.getAddress().getPort() + "/keys"))) {
            assertThat(logIn(offered.find("OAUTHBEARER").orElseThrow(),
                    tokenClient(directory, ISSUER.sign(TokenIssuer.claims("ann")))))
                    .isInstanceOf(LoginProgress.Complete.class);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aNodeGetsItsTokenFromTheIssuersServer(@TempDir Path directory)
            throws ConfigException, IOException, JoseException {
        byte[] answer = "{\"access_token\": \"%s\"}".formatted(ISSUER.sign(TokenIssuer.claims("node")))
                .getBytes(StandardCharsets.UTF_8);
        HttpServer server = HttpServer
                .create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        try (ServerMechanisms offered = offered(settings(ISSUER.publish(directory.resolve("keys"))))) {
            NodeConfig node = config(OAUTH, "sasl.oauthbearer.client.credentials.client.id=node",
                    "sasl.oauthbearer.client.credentials.client.secret=secret",
                    "sasl.oauthbearer.token.endpoint.url=http://localhost:%d/token"
                            .formatted(server.getAddress().getPort()));
            assertThat(logIn(offered.find("OAUTHBEARER").orElseThrow(), node))
                    .isInstanceOf(LoginProgress.Complete.class);
        } finally {
            server.stop(0);
        }
    }

    private static String[] settings(String keys) {
        return new String[] {"sasl.enabled.mechanisms=OAUTHBEARER",
            "listener.name.client.oauthbearer.sasl.oauthbearer.jwks.endpoint.url=" + keys,
            "sasl.oauthbearer.expected.audience=" + TokenIssuer.AUDIENCE,
            "sasl.oauthbearer.expected.issuer=" + TokenIssuer.NAME};
    }

    private static NodeConfig tokenClient(Path directory, String token) throws IOException {
        Path file = Files.createTempFile(directory, "token", "");
        Files.writeString(file, token);
        return config("sasl.oauthbearer.token.endpoint.url=" + file.toUri(), OAUTH);
    }

    @Test
    void unsignedTokensAreAcceptedOnlyByKafkasHandlerForThem() throws ConfigException {
        String handler = "sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer"
                + ".internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler";
        assertThatThrownBy(() -> offered("sasl.enabled.mechanisms=OAUTHBEARER"))
                .hasMessageContaining("set sasl.oauthbearer.jwks.endpoint.url");
        ServerMechanisms unsecured = offered("sasl.enabled.mechanisms=OAUTHBEARER", handler);
        assertThat(unsecured.labels()).containsExactly("OAUTHBEARER");
    }

    @Test
    void theOptionsForTokensMayComeFromTheJaasFile(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("jaas");
        String modules = " { %s; %s required unsecuredValidatorRequiredScope=admin; };".formatted(PLAIN,
                OAuthBearerLoginModule.class.getName());

        assertThatThrownBy(() -> tokenOptions(file)).isInstanceOf(ConfigException.class)
                .hasMessageContaining(file.toString());
        assertThat(tokenOptions(Files.writeString(file, "KafkaServer" + modules)))
                .containsExactly("unsecuredValidatorRequiredScope");
        assertThat(tokenOptions(Files.writeString(file, "KafkaClient" + modules))).isEmpty();
    }

    private static Set<String> tokenOptions(Path jaasFile) throws ConfigException {
        System.setProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM, jaasFile.toString());
        Configuration.setConfiguration(null);
        try {
            return JaasLine.optional(new DynamicBrokerConfig(config(), Map.of(), Map.of()), LISTENER,
                    SaslMechanism.OAUTHBEARER).getFirst().getOptions().keySet();
        } finally {
            System.clearProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM);
            Configuration.setConfiguration(null);
        }
    }

    // ---- settings

    @Test
    void insufficientSettingsAreRefusedWithoutQuotingThem() {
        assertThatThrownBy(() -> offered()).isInstanceOf(ConfigException.class)
                .hasMessageContaining(
                        "GSSAPI (Kerberos) is the default: for another mechanism, set sasl.enabled.mechanisms");
        assertThatThrownBy(() -> offered("sasl.enabled.mechanisms=PLAIN"))
                .hasMessageContaining("listener.name.client.plain.sasl.jaas.config is not set, but needed");
        assertThatThrownBy(() -> offered("sasl.enabled.mechanisms=PLAIN",
                "listener.name.client.plain.sasl.jaas.config=" + PLAIN + " user_ann=my secret;"))
                .hasMessageContaining("is not a valid JAAS line").hasMessageNotContaining("secret");
    }

    // ---- hostile input

    @Test
    void anyTokenIsRefusedWithAReason() throws ConfigException {
        ServerMechanisms all = offered("sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
                "listener.name.client.plain.sasl.jaas.config=" + PLAIN + " user_ann=\"secret\";");
        for (String token : new String[] {"", "\0", "\0\0", "\0ann\0", "n,,n=,r=", "n,,n=ann,r=x",
            "\0".repeat(1_000), "n,,".repeat(100_000)}) {
            for (String label : all.labels()) {
                Optional<ServerMechanism> mechanism = all.find(label);
                assertThat(mechanism.orElseThrow().begin(LoginOrigin.LOCAL)
                        .evaluate(token.getBytes(StandardCharsets.UTF_8)))
                        .as("%s in %s", token.length(), label).isInstanceOf(LoginProgress.Refused.class);
            }
        }
    }
}
