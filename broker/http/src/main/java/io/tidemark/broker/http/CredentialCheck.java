package io.tidemark.broker.http;

import static io.tidemark.common.metadata.record.ScramMechanism.SCRAM_SHA_256;
import static io.tidemark.common.metadata.record.ScramMechanism.SCRAM_SHA_512;

import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.port.Clock;
import io.tidemark.common.sasl.LoginAccount;
import io.tidemark.common.sasl.LoginOrigin;
import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.SaslMechanism;
import io.tidemark.common.sasl.SaslToken;
import io.tidemark.common.sasl.ServerLogin;
import io.tidemark.common.sasl.ServerMechanism;
import io.tidemark.common.sasl.ServerMechanisms;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** Checks the header Authorization by the SASL mechanisms of a listener. Takes milliseconds; a plug-in may block. */
record CredentialCheck(ListenerAuthentication listener, Supplier<AccessImage> access, Clock clock,
        LoginOrigin origin) {
    /** How long the check of a token or by a plug-in holds: an issuer may withdraw a key, a directory a user. */
    private static final long RECHECK_MS = 60_000;
    private static final Pattern HEADER = Pattern.compile("(?i)(Basic|Bearer) +([\\w.~+/=-]+)");
    private static final Pattern USER_AND_PASSWORD = Pattern.compile("([^:\\x00]+):([^\\x00]+)");
    private static final Denied MALFORMED = new Denied("malformed login",
            "its header Authorization has neither Basic with a user and a password, nor Bearer with a token");

    sealed interface Result {}

    /** @param isCurrent cheaply tells whether another check would have the same result */
    record Verified(KafkaPrincipal user, LoginAccount account, BooleanSupplier isCurrent) implements Result {}

    /** The fields are those of {@link Objection}. */
    record Denied(String kind, String sentence, String user) implements Result {
        Denied(String kind, String sentence) {
            this(kind, sentence, "");
        }
    }

    /** Returns the user for whom a header has a password. */
    static Optional<String> userOf(String header) {
        return Optional.of(HEADER.matcher(header)).filter(Matcher::matches)
                .map(parts -> USER_AND_PASSWORD.matcher(decode(parts.group(2))))
                .filter(Matcher::matches).map(pair -> pair.group(1));
    }

    Result check(String header) {
        Matcher parts = HEADER.matcher(header);
        if (!parts.matches())
            return MALFORMED;
        ServerMechanisms offered = listener.mechanisms();
        Result result = parts.group(1).equalsIgnoreCase("Basic") ? basic(offered, parts.group(2))
                : bearer(offered, parts.group(2));
        return onlyWhile(result, () -> listener.mechanisms().equals(offered));
    }

    private static Result onlyWhile(Result result, BooleanSupplier condition) {
        return result instanceof Verified(KafkaPrincipal user, LoginAccount account, BooleanSupplier isCurrent)
                ? new Verified(user, account, () -> condition.getAsBoolean() && isCurrent.getAsBoolean())
                : result;
    }

    private Result basic(ServerMechanisms offered, String encoded) {
        Matcher pair = USER_AND_PASSWORD.matcher(decode(encoded));
        if (!pair.matches())
            return MALFORMED;
        String user = pair.group(1);
        Result result = new Denied("unknown user",
                "User:" + user + " has no password for " + offered.labels(), user);
        for (String label : offered.labels()) {
            Optional<Result> next = password(offered.find(label).orElseThrow(), user, pair.group(2));
            result = next.orElse(result);
            if (result instanceof Verified)
                break;
        }
        return result;
    }

    private static String decode(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    /** Returns nothing if the mechanism has no such user. */
    private Optional<Result> password(ServerMechanism mechanism, String user, String password) {
        return switch (mechanism.mechanism()) {
            case PLAIN -> Optional.of(login(mechanism, "\0" + user + "\0" + password))
                    .filter(result -> !(result instanceof Denied denied
                            && denied.kind().equals("unknown user")));
            case SCRAM_SHA_256 ->
                scram(mechanism, ScramMechanism.SCRAM_SHA_256, new ScramKey(user, SCRAM_SHA_256), password);
            case SCRAM_SHA_512 ->
                scram(mechanism, ScramMechanism.SCRAM_SHA_512, new ScramKey(user, SCRAM_SHA_512), password);
            case OAUTHBEARER, GSSAPI -> Optional.empty();
        };
    }

    private Optional<Result> scram(ServerMechanism mechanism, ScramMechanism hash, ScramKey key,
            String password) {
        if (mechanism.hasPlugin())
            return Optional.of(exchange(mechanism, hash, key, password));
        return Optional.ofNullable(access.get().credential(key)).map(stored -> matches(hash, stored, password)
                ? new Verified(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, key.user()),
                        new LoginAccount.ScramUser(key),
                        () -> Objects.equals(stored, access.get().credential(key)))
                : new Denied("wrong password", "User:" + key.user() + " sent a wrong password", key.user()));
    }

    /** Plays the client's part of SCRAM, since plug-ins expect a whole login. */
    private Result exchange(ServerMechanism mechanism, ScramMechanism hash, ScramKey key, String password) {
        ScramCredentialChanged stored = access.get().credential(key);
        try {
            SaslClient client = new ScramSaslClient(hash, callbacks -> {
                for (Callback each : callbacks) {
                    if (each instanceof NameCallback name)
                        name.setName(key.user());
                    if (each instanceof PasswordCallback secret)
                        secret.setPassword(password.toCharArray());
                }
            });
            ServerLogin login = mechanism.begin(origin);
            LoginProgress progress = login.evaluate(client.evaluateChallenge(new byte[0]));
            if (progress instanceof LoginProgress.Challenge(SaslToken token))
                progress = login.evaluate(client.evaluateChallenge(token.bytes()));
            return onlyWhile(result(mechanism, login, progress),
                    () -> Objects.equals(stored, access.get().credential(key)));
        } catch (GeneralSecurityException | SaslException e) {
            return new Denied("failed login", "failed to check its password: " + e.getMessage());
        }
    }

    private static boolean matches(ScramMechanism hash, ScramCredentialChanged stored, String password) {
        try {
            ScramFormatter scram = new ScramFormatter(hash);
            byte[] salted = scram.saltedPassword(password, stored.getSalt().toByteArray(),
                    stored.getIterations());
            return MessageDigest.isEqual(scram.storedKey(scram.clientKey(salted)),
                    stored.getStoredKey().toByteArray());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + hash, e);
        }
    }

    private Result bearer(ServerMechanisms offered, String token) {
        return offered.find(SaslMechanism.OAUTHBEARER.label())
                .map(mechanism -> login(mechanism, "n,,\1auth=Bearer " + token + "\1\1"))
                .orElseGet(() -> new Denied("unknown mechanism",
                        "it sent an access token, but the listener offers " + offered.labels()));
    }

    /** Logs in by a mechanism that takes one message: PLAIN (RFC 4616) or OAUTHBEARER (RFC 7628). */
    private Result login(ServerMechanism mechanism, String message) {
        ServerLogin login = mechanism.begin(origin);
        LoginProgress progress = login.evaluate(message.getBytes(StandardCharsets.UTF_8));
        // OAUTHBEARER refuses a token only after the client has acknowledged the error.
        if (progress instanceof LoginProgress.Challenge)
            progress = login.evaluate(new byte[] {1});
        return result(mechanism, login, progress);
    }

    private Result result(ServerMechanism mechanism, ServerLogin login, LoginProgress progress) {
        return switch (progress) {
            case LoginProgress.Complete complete -> complete.expiresAtMs().isEmpty() && !mechanism.hasPlugin()
                    ? new Verified(complete.principal(), login.account(), () -> true)
                    : untilExpiry(complete.principal(), login.account(),
                            complete.expiresAtMs().orElse(Long.MAX_VALUE));
            case LoginProgress.Refused refused ->
                new Denied(refused.objection().kind(), refused.objection().sentence(),
                        refused.objection().user());
            case LoginProgress.Challenge _ -> MALFORMED;
        };
    }

    private Result untilExpiry(KafkaPrincipal user, LoginAccount account, long expiresAtMs) {
        long recheckMs = clock.monotonicMs() + RECHECK_MS;
        BooleanSupplier isCurrent = () -> clock.wallMs() <= expiresAtMs
                && clock.monotonicMs() < recheckMs;
        return isCurrent.getAsBoolean() ? new Verified(user, account, isCurrent)
                : new Denied("expired", "the credentials of " + AccessSettings.plain(user) + " have expired");
    }
}
