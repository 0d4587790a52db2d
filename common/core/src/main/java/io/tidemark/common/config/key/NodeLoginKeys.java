package io.tidemark.common.config.key;

import java.util.Optional;

/** The keys for the access tokens by which a node logs in to others (OAUTHBEARER). */
public final class NodeLoginKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Access tokens of the node");

    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID = TABLE
            .optional("sasl.oauthbearer.client.credentials.client.id", ValueType.TEXT)
            .perListener().served().doc("The node's client id at the token issuer.");
    public static final ConfigKey<Optional<Secret>> SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET = TABLE
            .optional("sasl.oauthbearer.client.credentials.client.secret", ValueType.SECRET)
            .perListener().served().doc("Its client secret.");
    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_SCOPE = TABLE
            .optional("sasl.oauthbearer.scope", ValueType.TEXT)
            .perListener().served().doc("The scope that it requests.");
    public static final ConfigKey<Optional<Integer>> SASL_LOGIN_CONNECT_TIMEOUT_MS = TABLE
            .optional("sasl.login.connect.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .perListener().served()
            .doc("How long connecting to the issuer may take; not set means no limit.");
    public static final ConfigKey<Optional<Integer>> SASL_LOGIN_READ_TIMEOUT_MS = TABLE
            .optional("sasl.login.read.timeout.ms", ValueType.integers(Unit.MILLISECONDS))
            .perListener().served().doc("The read timeout for the issuer; not set means no limit.");
    public static final ConfigKey<Long> SASL_LOGIN_RETRY_BACKOFF_MS = TABLE
            .ms("sasl.login.retry.backoff.ms", 100L)
            .perListener().served().doc("The initial backoff after a failed request to the issuer.");
    public static final ConfigKey<Long> SASL_LOGIN_RETRY_BACKOFF_MAX_MS = TABLE
            .ms("sasl.login.retry.backoff.max.ms", 10_000L)
            .perListener().served().doc("The maximum backoff.");
    public static final ConfigKey<Double> SASL_LOGIN_REFRESH_WINDOW_FACTOR = TABLE
            .decimal("sasl.login.refresh.window.factor", 0.8)
            .dynamicPerBroker().perListener().servedFromFile()
            .doc("The fraction of a token's lifetime after which it is refreshed.");
    public static final ConfigKey<Double> SASL_LOGIN_REFRESH_WINDOW_JITTER = TABLE
            .decimal("sasl.login.refresh.window.jitter", 0.05)
            .dynamicPerBroker().perListener().servedFromFile()
            .doc("The random jitter that is added to that.");
    public static final ConfigKey<Integer> SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS = TABLE
            .key("sasl.login.refresh.min.period.seconds", ValueType.shorts(Unit.SECONDS)).defaultsTo(60)
            .dynamic().perListener().servedFromFile()
            .doc("The minimum time for which a token is used.");
    public static final ConfigKey<Integer> SASL_LOGIN_REFRESH_BUFFER_SECONDS = TABLE
            .key("sasl.login.refresh.buffer.seconds", ValueType.shorts(Unit.SECONDS)).defaultsTo(300)
            .dynamic().perListener().servedFromFile()
            .doc("The minimum time before its expiry at which a token is refreshed.");

    private NodeLoginKeys() {}
}
