package io.tidemark.common.config.key;

import java.util.Optional;

/** The keys for the access tokens by which a node logs in to others (OAUTHBEARER). */
public final class NodeLoginKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Access tokens of the node");

    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID = TABLE
            .optional("sasl.oauthbearer.client.credentials.client.id", ValueType.TEXT)
            .perListener().served().doc("The node's name at the issuer of tokens.");
    public static final ConfigKey<Optional<Secret>> SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET = TABLE
            .optional("sasl.oauthbearer.client.credentials.client.secret", ValueType.SECRET)
            .perListener().served().doc("Its password there.");
    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_SCOPE = TABLE
            .optional("sasl.oauthbearer.scope", ValueType.TEXT)
            .perListener().served().doc("The scope that it requests.");
    public static final ConfigKey<Optional<Integer>> SASL_LOGIN_CONNECT_TIMEOUT_MS = TABLE
            .optional("sasl.login.connect.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .perListener().served()
            .doc("How long connecting to the issuer may take; not set means no limit.");
    public static final ConfigKey<Optional<Integer>> SASL_LOGIN_READ_TIMEOUT_MS = TABLE
            .optional("sasl.login.read.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .perListener().served().doc("How long the issuer may take to answer; not set means no limit.");
    public static final ConfigKey<Long> SASL_LOGIN_RETRY_BACKOFF_MS = TABLE
            .ms("sasl.login.retry.backoff.ms", 100L)
            .perListener().served().doc("The pause after a request that the issuer has not answered.");
    public static final ConfigKey<Long> SASL_LOGIN_RETRY_BACKOFF_MAX_MS = TABLE
            .ms("sasl.login.retry.backoff.max.ms", 10_000L)
            .perListener().served().doc("The longest such pause.");
    public static final ConfigKey<Double> SASL_LOGIN_REFRESH_WINDOW_FACTOR = TABLE
            .decimal("sasl.login.refresh.window.factor", 0.8)
            .perListener().served().doc("After which part of a token's life it is replaced.");
    public static final ConfigKey<Double> SASL_LOGIN_REFRESH_WINDOW_JITTER = TABLE
            .decimal("sasl.login.refresh.window.jitter", 0.05)
            .perListener().served().doc("The random part that is added to that.");
    public static final ConfigKey<Integer> SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS = TABLE
            .key("sasl.login.refresh.min.period.seconds", ValueType.shorts(Unit.SECONDS)).defaultsTo(60)
            .perListener().served().doc("How long a token is used at least.");
    public static final ConfigKey<Integer> SASL_LOGIN_REFRESH_BUFFER_SECONDS = TABLE
            .key("sasl.login.refresh.buffer.seconds", ValueType.shorts(Unit.SECONDS)).defaultsTo(300)
            .perListener().served().doc("How long before its end a token is replaced at the latest.");

    private NodeLoginKeys() {}
}
