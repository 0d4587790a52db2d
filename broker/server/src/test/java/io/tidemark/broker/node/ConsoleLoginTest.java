package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.console.ConsoleSections;
import io.tidemark.broker.console.ConsoleService;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.Routes.RouteName;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.sasl.TokenIssuer;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs in to a read-only console as a browser does, by a password and by an identity provider. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleLoginTest {
    private final TokenIssuer issuer = new TokenIssuer();
    /** The provider's tokens, by the challenges of their logins. */
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    /** The provider's answers, by the refresh tokens. Each is given once; without one it refuses the grant. */
    private final Map<String, String> renewals = new ConcurrentHashMap<>();
    private volatile String moreFields = "";
    private volatile boolean isProviderDown;
    private HttpServer provider;
    private String settings;
    private Path root;
    private Node node;
    private Admin admin;
    private URI console;
    private HttpClient browser;

    @BeforeAll
    void startNode(@TempDir Path directory) throws Exception {
        root = directory;
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/token",
                this::redeem);
        provider.start();
        int brokerPort;
        try (ServerSocket brokers = new ServerSocket(0);
                ServerSocket controller = new ServerSocket(0);
                ServerSocket clients = new ServerSocket(0);
                ServerSocket http = new ServerSocket(0)) {
            brokerPort = brokers.getLocalPort();
            console = URI.create("http://127.0.0.1:" + http.getLocalPort() + "/console/");
            settings = """
                    process.roles=broker,controller
                    node.id=1
                    controller.quorum.voters=1@127.0.0.1:%2$d
                    controller.listener.names=CONTROLLER
                    listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d,SASL_PLAINTEXT://127.0.0.1:%3$d
                    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT
                    sasl.enabled.mechanisms=SCRAM-SHA-256,OAUTHBEARER
                    sasl.oauthbearer.jwks.endpoint.url=%6$s
                    sasl.oauthbearer.expected.audience=%7$s
                    sasl.oauthbearer.expected.issuer=%8$s
                    connection.failed.authentication.delay.ms=1
                    http.listener=http://127.0.0.1:%4$d
                    console.read.only=true
                    http.allowed.hosts=proxy.example
                    console.public.url=http://127.0.0.1:%4$d/console
                    console.oidc.authorization.url=http://127.0.0.1:%5$d/authorize?audience=tidemark
                    console.oidc.token.url=http://127.0.0.1:%5$d/token
                    console.oidc.client.id=console
                    console.oidc.client.secret=s:1
                    log.dirs=%9$s
                    """
                    .formatted(brokerPort, controller.getLocalPort(), clients.getLocalPort(),
                            console.getPort(), provider.getAddress().getPort(),
                            issuer.publish(root.resolve("keys")), TokenIssuer.AUDIENCE, TokenIssuer.NAME,
                            root.resolve("data"));
        }
        node = new Node(config(settings),
                new NodeEnvironment(OsDisk.INSTANCE, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest()));
        node.start();
        admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + brokerPort));
        for (String user : List.of("ann", "bob", "eve"))
            setPassword(user, "right");
    }

    @BeforeEach
    void openBrowser() {
        moreFields = "";
        isProviderDown = false;
        browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager()).build();
    }

    @AfterEach
    void closeBrowser() {
        browser.close();
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        admin.close();
        node.stop();
        provider.stop(0);
    }

    @Test
    void everyRouteNeedsALogin() throws Exception {
        for (RouteName route : ConsoleSections.routes().names()) {
            if (route.method().equals("GET"))
                assertThat(location(get(route.path()))).isEqualTo("login?next=" + route.path());
            else
                assertThat(post(route.path(), "").body()).startsWith("The session has ended");
        }
        for (String asset : List.of("console.css", "htmx.js", "uplot.js", "uplot.css"))
            assertThat(get("assets/" + asset).statusCode()).isEqualTo(200);
        assertThat(get("assets/topics").statusCode()).isEqualTo(404);
        assertThat(post("login", "x".repeat(10_000)).statusCode()).isEqualTo(413);
    }

    @Test
    void everyActionIsRefusedFromAnotherSiteAndByTheReadOnlySwitch() throws Exception {
        logIn("ann", "right");
        for (RouteName action : ConsoleSections.routes().names().stream()
                .filter(each -> each.method().equals("POST")).toList()) {
            assertThat(post(action.path(), "", "Origin", "http://127.0.0.1:1").body())
                    .contains("names another site");
            assertThat(post(action.path(), "", "Sec-Fetch-Site", "same-site").body())
                    .contains("names another site");
            assertThat(post(action.path(), "", "Origin", "http://proxy.example:1").body())
                    .contains("its own pages");
            assertThat(post(action.path(), "").body()).contains("This console is read-only");
        }
    }

    @ParameterizedTest
    @CsvSource({"topic?name=a%2Fb, topic?name=a%2Fb", "//other.example, overview",
        "https://other.example, overview", "\\other.example, overview", "../subjects, overview",
        "login-oidc, overview"})
    void aLoginLeadsOnlyToPagesOfTheConsole(String wanted, String reached) throws Exception {
        assertThat(location(post("login?next=" + Href.encode(wanted), "user=ann&password=right")))
                .isEqualTo(reached);
    }

    @Test
    void aSessionIsOnlyForTheConsoleAndEndsWithTheLogout() throws Exception {
        String cookie = logIn("ann", "right").headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).endsWith("; HttpOnly; SameSite=Lax");
        assertThat(get("topics").body()).contains("ann", "Log out");
        assertThat(get("/subjects", "Cookie", cookie).statusCode()).isEqualTo(401);

        post("logout", "");
        assertThat(location(get("topics", "Cookie", cookie))).startsWith("login?");
    }

    @Test
    void withoutABackupItsPageSaysHowToSwitchItOn() throws Exception {
        setPassword("bea", "right");
        logIn("bea", "right");

        assertThat(get("backups").body()).contains("Backups are off", "backup.url=s3://");
    }

    @Test
    void aChangedPasswordEndsTheSession() throws Exception {
        logIn("bob", "right");
        assertThat(get("topics").statusCode()).isEqualTo(200);

        setPassword("bob", "newer");
        assertThat(location(get("topics"))).startsWith("login?");
    }

    @Test
    void guessesLockOutOnlyThePasswordsOfThatUserThatWereNotProven() throws Exception {
        logIn("eve", "right");
        for (int guess = 0; guess < 10; guess++)
            assertThat(logIn("eve", "wrong" + guess).statusCode()).isEqualTo(403);
        assertThat(logIn("eve", "right").statusCode()).isEqualTo(303);

        assertThat(get("/subjects", "Authorization", basic("eve:other")).statusCode()).isEqualTo(429);
        try (HttpClient other = HttpClient.newHttpClient()) {
            HttpRequest right = HttpRequest.newBuilder(console.resolve("topics"))
                    .header("Authorization", basic("eve:right")).build();
            assertThat(other.send(right, HttpResponse.BodyHandlers.discarding()).statusCode()).isEqualTo(200);
        }
        assertThat(get("topics").statusCode()).isEqualTo(200);
        setPassword("eve", "newer");
        assertThat(logIn("eve", "newer").statusCode()).isEqualTo(429);
        assertThat(logIn("ann", "right").statusCode()).isEqualTo(303);
    }

    @Test
    void theProvidersTokenLogsInTheBrowserThatAskedForIt() throws Exception {
        String callback = authorize(issuer);
        assertThat(get(callback + "x").statusCode()).isEqualTo(403);

        assertThat(location(get(callback))).isEqualTo("topics");
        assertThat(get("topics").body()).contains("olga");
        assertThat(get(callback).body()).contains("token.url: HTTP status 400 invalid_grant used");
    }

    @Test
    void anExpiredTokenIsRenewedOnceTheProviderAnswersAndUntilItRefuses() throws Exception {
        moreFields = ",'refresh_token':'first'";
        get(authorize(shortToken("olga")));
        isProviderDown = true;
        assertThat(untilSessionFails()).contains("Nothing was changed", "HTTP status 503");

        renewals.put("first", grant(shortToken("olga"), ""));
        isProviderDown = false;
        assertThat(post("topic-create", "").body()).contains("This console is read-only");
        assertThat(untilSessionFails()).startsWith("The session has ended");
        assertThat(location(get("topics"))).isEqualTo("login-oidc?next=topics");
    }

    @Test
    void aTokenIsRenewedBeforeItExpiresWithTheNewestRefreshToken() throws Exception {
        moreFields = ",'refresh_token':'one','expires_in':1";
        renewals.put("one",
                grant(issuer.sign(TokenIssuer.claims("olga")), ",'refresh_token':'two','expires_in':1"));
        renewals.put("two", grant(issuer.sign(TokenIssuer.claims("olga")), ",'expires_in':'1'"));
        get(authorize(issuer));
        for (int round = 0; round < 2; round++) {
            while (renewals.containsKey("two")) {
                assertThat(get("topic-create").statusCode()).isEqualTo(200);
                PollingPause.ofMillis(50);
            }
            // The last answer had no refresh token, so this one is used again.
            renewals.put("two", grant(issuer.sign(TokenIssuer.claims("olga")), ""));
        }
    }

    @Test
    void aTokenThatTheListenerRefusesOpensNoSession() throws Exception {
        assertThat(get(authorize(new TokenIssuer())).statusCode()).isEqualTo(403);
        assertThat(location(get("topics"))).startsWith("login?");
    }

    @Test
    void settingsOfOidcThatCannotTakeEffectStopTheNode() {
        assertThatThrownBy(() -> ConsoleService.check(config(settings.replace("console.public", "#")), null))
                .hasMessageContaining("console.public.url");
        assertThatThrownBy(() -> ConsoleService.check(config(settings), null))
                .hasMessageContaining("OAUTHBEARER");
    }

    @Test
    void aFailedLoginAtTheProviderNamesItsCause() throws Exception {
        assertThat(get("login-callback?code=c&state=s").body())
                .contains("try again at " + console.resolve("/console"));
        assertThat(
                get(authorize(issuer).replace("code=c", "error=access_denied&error_description=not+assigned"))
                        .body())
                .contains("access_denied not assigned");
    }

    @Test
    void aLoginThatWasBegunExpires() throws Exception {
        assertThat(get("login-oidc").headers().firstValue("Set-Cookie").orElseThrow())
                .endsWith("; Max-Age=900");
    }

    @Test
    void recordsSayWhichPartitionsTheyLeaveOutOrTakeUpLate() throws Exception {
        Uuid id = admin.createTopics(List.of(new NewTopic("wide", 202, (short) 1))).topicId("wide").get();
        admin.listOffsets(IntStream.range(0, 202).boxed().collect(
                Collectors.toMap(each -> new TopicPartition("wide", each), _ -> OffsetSpec.latest()))).all()
                .get();
        String ofOne = new SearchCursor(id, List.of(SearchCursor.Span.of(0, 0, 0)), 0).encode();
        logIn("ann", "right");

        assertThat(get("records?topic=wide").body()).contains("leaves out the partitions 200-201",
                "nothing of 2 other partitions");
        assertThat(get("records-more?topic=wide&tail=on&partition=0-1&cursor=" + ofOne).body())
                .contains("includes more partitions from here on");
    }

    @ParameterizedTest
    @ValueSource(strings = {"console.readonly=true", "console.read-only=true", "console.enabled=false",
        "http.security.listener=SASL_PLAINTEXT"})
    void aMisspelledRestrictionStopsTheNode(String line) {
        assertThatThrownBy(() -> config(settings + line)).hasMessageContaining("would have no effect");
    }

    /** Plays the provider's login page, and returns the address to which it sends the browser. */
    private String authorize(TokenIssuer signer) throws Exception {
        return authorize(signer.sign(TokenIssuer.claims("olga")));
    }

    private String authorize(String accessToken) throws Exception {
        Map<String, List<String>> request = new QueryStringDecoder(location(get("login-oidc?next=topics")))
                .parameters();
        assertThat(request).containsEntry("audience", List.of("tidemark"))
                .containsEntry("code_challenge_method", List.of("S256"));
        tokens.put(first(request, "code_challenge"), accessToken);
        return first(request, "redirect_uri") + "?code=c&state=" + first(request, "state");
    }

    private void redeem(HttpExchange exchange) throws IOException {
        String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Map<String, List<String>> fields = new QueryStringDecoder(form, false).parameters();
        String answer = isProviderDown ? null : first(fields, "grant_type").equals("refresh_token")
                ? renewals.remove(first(fields, "refresh_token"))
                : forVerifier(first(fields, "code_verifier"));
        // Some providers take an id in the form for a second authentication, and refuse that.
        boolean isValid = answer != null && !form.contains("client_id=")
                && basic("console:s%3A1").equals(exchange.getRequestHeaders().getFirst("Authorization"));
        try (exchange) {
            exchange.sendResponseHeaders(isValid ? 200 : isProviderDown ? 503 : 400, 0);
            exchange.getResponseBody().write(
                    (isValid ? Objects.requireNonNull(answer)
                            : "{\"error\":\"invalid_grant\",\"error_description\":\"used\"}")
                            .getBytes(StandardCharsets.UTF_8));
        }
    }

    private @Nullable String forVerifier(String verifier) {
        String token = tokens.remove(Base64.getUrlEncoder().withoutPadding()
                .encodeToString(TokenSecret.digest(verifier.getBytes(StandardCharsets.UTF_8)).toByteArray()));
        return token == null ? null : grant(token, moreFields);
    }

    private static String grant(String accessToken, String more) {
        return "{\"access_token\":\"" + accessToken + "\"" + more.replace('\'', '"') + "}";
    }

    /** Returns a token that expires in one to two seconds. */
    private String shortToken(String user) throws Exception {
        JwtClaims claims = TokenIssuer.claims(user);
        claims.setExpirationTime(NumericDate.fromMilliseconds(SystemClock.INSTANCE.wallMs() + 2_000));
        return issuer.sign(claims);
    }

    /** Sends a form until the answer is another than that of a session, and returns that. */
    private String untilSessionFails() throws Exception {
        while (true) {
            String answer = post("topic-create", "").body();
            if (!answer.contains("This console is read-only"))
                return answer;
            PollingPause.ofMillis(50);
        }
    }

    private NodeConfig config(String text) throws Exception {
        return new ConfigLoader(OsDisk.INSTANCE, root)
                .load(Files.writeString(root.resolve("server.properties"), text)).config();
    }

    private void setPassword(String user, String password) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user,
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), password))).all().get();
    }

    private HttpResponse<String> logIn(String user, String password) throws Exception {
        return post("login", "user=" + user + "&password=" + password);
    }

    private HttpResponse<String> get(String page, String... headers) throws Exception {
        return send(HttpRequest.newBuilder(console.resolve(page)), headers);
    }

    private HttpResponse<String> post(String page, String form, String... headers) throws Exception {
        return send(
                HttpRequest.newBuilder(console.resolve(page)).POST(HttpRequest.BodyPublishers.ofString(form)),
                headers);
    }

    private HttpResponse<String> send(HttpRequest.Builder request, String... headers) throws Exception {
        return browser.send((headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static String location(HttpResponse<String> response) {
        return response.headers().firstValue("Location").orElseGet(response::body);
    }

    private static String first(Map<String, List<String>> parameters, String name) {
        return Objects.requireNonNull(parameters.get(name)).getFirst();
    }

    private static String basic(String pair) {
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }
}
