package io.tidemark.broker.console.login;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.console.web.ConsoleApplication;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.Replies;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.broker.http.AdmittedRequest;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.broker.http.HttpRefusal;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import io.tidemark.broker.http.RequestLogin;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Passes the requests of users on to the pages, and leads everybody else to the login. */
public final class ConsoleLogins {
    /** A page of this console, and never another site. */
    private static final Pattern OWN_PAGE = Pattern
            .compile("(?!log(in|out))[a-z-]{1,40}(\\?[\\w%&=.*-]{0,2000})?");
    private static final Pattern VERIFIER_AND_PAGE = Pattern.compile("(\\p{XDigit}{64}):(.*)");
    private static final Duration TIME_AT_PROVIDER = Duration.ofMinutes(15);

    private final ConsoleApplication pages;
    private final Optional<OidcFlow> oidc;
    private final SessionStore sessions;
    private final SessionRenewals renewals;
    private final Clock clock;
    private final LoginCookie sessionCookie;
    private final LoginCookie oidcCookie;

    public ConsoleLogins(ConsoleApplication pages, HttpEndpoint endpoint, String nodeName,
            Optional<OidcFlow> oidc, Clock clock) {
        this.pages = pages;
        this.oidc = oidc;
        sessions = new SessionStore(clock);
        renewals = new SessionRenewals(sessions);
        this.clock = clock;
        boolean isSecure = endpoint.hasTls() || oidc.filter(OidcFlow::isBehindTls).isPresent();
        // Nodes on one host get each other's cookies.
        sessionCookie = new LoginCookie("tidemark-" + Href.encode(nodeName), isSecure, Optional.empty());
        oidcCookie = new LoginCookie("tidemark-oidc", isSecure, Optional.of(TIME_AT_PROVIDER));
    }

    public CompletableFuture<AdmittedRequest> admit(RequestHead request, RequestLogin login) {
        if (request.path().size() > 2)
            return completedFuture(AdmittedRequest.ofStranger(_ -> pages.asset(request)));
        if (!login.lacksCredentials())
            return login.byRequest().thenApply(caller -> toPages(request, caller, false));
        String next = ownPage(first(request.query(), "next"));
        return switch (request.method() + " " + request.path().getLast()) {
            case "GET login" -> answer(form(login, next, 200, ""));
            case "POST login" ->
                completedFuture(AdmittedRequest.ofStranger(body -> byPassword(request, login, next, body)));
            case "GET login-oidc" -> answer(oidc.map(flow -> toProvider(flow, request, next))
                    .orElseGet(() -> Replies.redirect("login")));
            case "GET login-callback" ->
                completedFuture(AdmittedRequest.ofStranger(_ -> byCode(request, login)));
            case "POST logout" -> answer(logOut(request));
            default -> bySession(request, login);
        };
    }

    private AdmittedRequest toPages(RequestHead request, HttpCaller caller, boolean hasSession) {
        return AdmittedRequest.ofUser(body -> pages.handle(request.toCall(caller, body), hasSession));
    }

    private CompletableFuture<AdmittedRequest> bySession(RequestHead request, RequestLogin login) {
        SessionSecrets secrets = sessions.secrets(sessionCookie.read(request)).orElse(null);
        if (secrets == null)
            return answer(toLogin(request, "login"));
        return secrets.isRenewable() && clock.monotonicMs() >= secrets.renewAtMs()
                ? afterRenewal(request, login, secrets)
                : check(request, login, secrets, () -> secrets.isRenewable()
                        ? afterRenewal(request, login, secrets) : afterExpiry(request, secrets));
    }

    private CompletableFuture<AdmittedRequest> check(RequestHead request, RequestLogin login,
            SessionSecrets secrets, Supplier<CompletableFuture<AdmittedRequest>> ifRefused) {
        return login.again(secrets.credentials()).thenApply(caller -> toPages(request, caller, true))
                .exceptionallyCompose(failure -> HttpRefusal.of(failure).status() == 401 ? ifRefused.get()
                        : CompletableFuture.failedFuture(failure));
    }

    /** If the provider is unavailable, the old token serves for as long as it is valid. */
    private CompletableFuture<AdmittedRequest> afterRenewal(RequestHead request, RequestLogin login,
            SessionSecrets old) {
        return renewals
                .renew(sessionCookie.read(request), old,
                        each -> oidc.orElseThrow().refresh(each, login.loop()))
                .thenCompose(renewed -> {
                    SessionSecrets next = renewed.secrets().orElse(null);
                    if (next == null)
                        return answer(toLogin(request, "login"));
                    return check(request, login, next, () -> renewed.outage().isEmpty()
                            ? afterExpiry(request, next)
                            : answer(Replies.text(502,
                                    "Nothing was changed; try again. Failed to renew the login at console.oidc.token.url: "
                                            + renewed.outage().get())));
                });
    }

    private CompletableFuture<AdmittedRequest> afterExpiry(RequestHead request, SessionSecrets refused) {
        String token = sessionCookie.read(request);
        if (!refused.credentials().startsWith(OidcFlow.BEARER)) {
            sessions.close(token);
            return answer(toLogin(request, "login"));
        }
        // An expired token stays, so that the reload after a refused poll goes straight to the provider.
        sessions.replace(token, SessionSecrets.of(refused.credentials()));
        return answer(toLogin(request, "login-oidc"));
    }

    private static HttpReply toLogin(RequestHead request, String route) {
        if (request.method().equals("GET") && !request.headers().containsKey("hx-request"))
            return Replies.redirect(Href.to(route)
                    .with("next", ownPage(Href.of(request.path().getLast(), request.query()).url())).url());
        return Replies.of(403, Map.of("Tidemark-Login", "required", "Content-Type", "text/plain"),
                StandardCharsets.UTF_8.encode(
                        "The session has ended, and nothing was changed. Log in again in another tab to keep what you have typed."));
    }

    private CompletableFuture<HttpReply> byPassword(RequestHead request, RequestLogin login, String next,
            String body) {
        try {
            Map<String, List<String>> fields = Visit.fields(body);
            return open(request, login, next,
                    SessionSecrets.of(OidcFlow.basic(first(fields, "user"), first(fields, "password"))));
        } catch (CommandException e) {
            return completedFuture(form(login, next, 400, String.valueOf(e.getMessage())));
        }
    }

    private HttpReply toProvider(OidcFlow flow, RequestHead request, String next) {
        String verifier = SessionStore.newToken();
        return oidcCookie.setAndRedirect(request, verifier + ":" + next, flow.authorizationUrl(verifier));
    }

    private CompletableFuture<HttpReply> byCode(RequestHead request, RequestLogin login) {
        Matcher begun = VERIFIER_AND_PAGE.matcher(oidcCookie.read(request));
        if (oidc.isEmpty() || !begun.matches()
                || !OidcFlow.challenge(begun.group(1)).equals(first(request.query(), "state")))
            return completedFuture(form(login, ownPage(""), 403,
                    "This login was begun long ago, in another tab, or at another address; try again"
                            + oidc.map(flow -> " at " + flow.consoleUrl()).orElse("")));
        String next = ownPage(begun.group(2));
        if (!request.query().containsKey("code"))
            return completedFuture(form(login, next, 403,
                    "The identity provider has refused the login: " + first(request.query(), "error") + " "
                            + first(request.query(), "error_description")));
        return oidc.get().redeem(first(request.query(), "code"), begun.group(1), login.loop())
                .thenCompose(secrets -> open(request, login, next, secrets))
                .exceptionally(failure -> form(login, next, 502,
                        "Failed to get a token from console.oidc.token.url: " + OidcFlow.reason(failure)));
    }

    private CompletableFuture<HttpReply> open(RequestHead request, RequestLogin login, String next,
            SessionSecrets secrets) {
        return login.by(secrets.credentials()).thenApply(caller -> {
            caller.audit("Console", AuditDraft.of(Kind.LOGIN, AuditResource.CLUSTER, "logs in"));
            sessions.close(sessionCookie.read(request));
            return sessionCookie.setAndRedirect(request,
                    sessions.open(caller.principal().getName(), secrets), next);
        }).exceptionally(failure -> {
            HttpRefusal refusal = HttpRefusal.of(failure);
            // With 401 the browser would show its own dialog.
            return form(login, next, refusal.status() == 401 ? 403 : refusal.status(),
                    String.valueOf(refusal.getMessage()));
        });
    }

    private HttpReply logOut(RequestHead request) {
        sessions.close(sessionCookie.read(request));
        return sessionCookie.setAndRedirect(request, "", "login");
    }

    private HttpReply form(RequestLogin login, String next, int status, String failure) {
        return Replies.html(status, new LoginForm(next, login.takesPasswords(), oidc.isPresent(), failure));
    }

    private static String ownPage(String wanted) {
        return OWN_PAGE.matcher(wanted).matches() ? wanted : MenuItem.OVERVIEW.path();
    }

    private static String first(Map<String, List<String>> parameters, String name) {
        return parameters.getOrDefault(name, List.of("")).getFirst();
    }

    private static CompletableFuture<AdmittedRequest> answer(HttpReply reply) {
        return completedFuture(AdmittedRequest.answered(reply));
    }

    public void close() throws InterruptedException {
        oidc.ifPresent(OidcFlow::close);
        pages.close();
    }

    /** A cookie without a path, so that a browser sends it to the console's pages, behind whichever prefix. */
    private record LoginCookie(String name, boolean isSecure, Optional<Duration> lifetime) {
        /** Returns its value in a request; empty if it is missing. */
        String read(RequestHead request) {
            return ServerCookieDecoder.LAX.decodeAll(request.headers().getOrDefault("cookie", "")).stream()
                    .filter(each -> each.name().equals(name)).map(Cookie::value).findFirst().orElse("");
        }

        HttpReply setAndRedirect(RequestHead request, String value, String location) {
            boolean isBehindTls = request.headers().getOrDefault("origin", "").startsWith("https:");
            String cookie = name + "=" + value + "; HttpOnly; SameSite=Lax"
                    + (isSecure || isBehindTls ? "; Secure" : "") + (value.isEmpty() ? "; Max-Age=0"
                            : lifetime.map(each -> "; Max-Age=" + each.toSeconds()).orElse(""));
            return Replies.of(303, Map.of("Location", location, "Set-Cookie", cookie),
                    ByteBuffer.allocate(0));
        }
    }
}
