package io.tidemark.common.config.key;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The keys for authentication, encryption and authorization. Most can be set per listener. */
public final class SecurityKeys {
    static final KeyTable TABLE = KeyTable.ofNode("Security");

    /** The class name that switches authorization on, as in Kafka. */
    public static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private static final String KAFKA = "org.apache.kafka.common.security.";
    private static final String DEFAULT_PRINCIPAL_BUILDER = KAFKA
            + "authenticator.DefaultKafkaPrincipalBuilder";

    public static final ConfigKey<List<String>> CONFIG_PROVIDERS = TABLE.list("config.providers").served()
            .doc("The names of the providers that replace placeholders such as `${env:NAME}`. Each needs "
                    + "`config.providers.NAME.class`: Kafka's provider for files, directories or the environment, "
                    + "or a [plug-in](../operations/plugins.md#config-providers).");
    public static final ConfigKey<String> AUTHORIZER_CLASS_NAME = TABLE.text("authorizer.class.name", "")
            .served().doc("With `" + STANDARD_AUTHORIZER + "`, ACLs decide what a principal may do; "
                    + "empty means that all operations are allowed. Another class is a "
                    + "[plug-in](../operations/plugins.md#authorizer).");
    public static final ConfigKey<Boolean> AUDIT_ENABLE = TABLE.flag("audit.enable", false).own().served()
            .doc("Whether the node writes the [audit trail](../operations/audit.md). Set it on all nodes. It needs"
                    + " an authorizer, and level 5 of `metadata.version`.");
    public static final ConfigKey<Long> AUDIT_INTERVAL_MS = TABLE.ms("audit.interval.ms", 600_000L)
            .atLeast(1_000).own().served()
            .doc("The interval in which a broker records a user's login, or access to a topic, only once.");
    public static final ConfigKey<String> SUPER_USERS = TABLE.text("super.users", "").own()
            .matching("a list of principals such as User:ann, with semicolons between",
                    SecurityKeys::arePrincipals)
            .served()
            .doc("The principals that may do everything, as `User:NAME` with semicolons between. In Kafka "
                    + "a key of its authorizer.");
    public static final ConfigKey<Boolean> ALLOW_EVERYONE_IF_NO_ACL_FOUND = TABLE
            .flag("allow.everyone.if.no.acl.found", false)
            .own().served()
            .doc("Whether all principals may access a resource that has no ACL. In Kafka a key of "
                    + "its authorizer.");
    public static final ConfigKey<Boolean> ALLOW_SECURITY_REMOVAL = TABLE
            .flag("allow.security.removal", false).own().served()
            .doc("Whether the node starts without the authorizer, logins or TLS that it last ran with, or without an "
                    + "authorizer although the cluster has ACLs. See [removing security](../operations/security.md#removing-security).");

    public static final ConfigKey<Optional<Secret>> INITIAL_SCRAM_CREDENTIALS = TABLE
            .optional("initial.scram.credentials", ValueType.SECRET).own().served()
            .doc("The first users of a new cluster, as `tidemark security init` writes them. The controller that "
                    + "forms the cluster adds them; later they have no effect.");
    public static final ConfigKey<String> PRINCIPAL_BUILDER_CLASS = TABLE
            .key("principal.builder.class", ValueType.CLASS_NAME)
            .defaultsTo(DEFAULT_PRINCIPAL_BUILDER).perListener().served()
            .doc("The class that builds the principal of a connection.");
    public static final ConfigKey<String> SECURITY_INTER_BROKER_PROTOCOL = TABLE
            .text("security.inter.broker.protocol", "PLAINTEXT")
            .oneOf("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
            .served().doc("The security protocol between brokers; names the listener where "
                    + "`inter.broker.listener.name` does not.");
    public static final ConfigKey<Optional<String>> SSL_KEYSTORE_LOCATION = TABLE
            .optional("ssl.keystore.location", ValueType.TEXT)
            .dynamicPerListener().served()
            .doc("The file with the node's key and certificate; for PEM also a directory with `tls.key` and"
                    + " `tls.crt`. It is read again when it has changed.");
    public static final ConfigKey<String> SSL_KEYSTORE_TYPE = TABLE.text("ssl.keystore.type", "JKS")
            .dynamicPerListener().served().doc("Its format: JKS, PKCS12 or PEM.");
    public static final ConfigKey<Optional<Secret>> SSL_KEYSTORE_PASSWORD = TABLE
            .optional("ssl.keystore.password", ValueType.SECRET)
            .dynamicPerListener().served().doc("Its password.");
    public static final ConfigKey<Optional<Secret>> SSL_KEY_PASSWORD = TABLE
            .optional("ssl.key.password", ValueType.SECRET)
            .dynamicPerListener().served()
            .doc("The password of the key in it, where that has one of its own.");
    public static final ConfigKey<Optional<Secret>> SSL_KEYSTORE_KEY = TABLE
            .optional("ssl.keystore.key", ValueType.SECRET)
            .dynamicPerListener().served()
            .doc("The node's key itself, in PEM, instead of a file.");
    public static final ConfigKey<Optional<Secret>> SSL_KEYSTORE_CERTIFICATE_CHAIN = TABLE
            .optional("ssl.keystore.certificate.chain", ValueType.SECRET)
            .dynamicPerListener().served()
            .doc("The node's certificate and those above it, in PEM, instead of a file.");
    public static final ConfigKey<Optional<String>> SSL_TRUSTSTORE_LOCATION = TABLE
            .optional("ssl.truststore.location", ValueType.TEXT)
            .dynamicPerListener().served()
            .doc("The file with the certificates to trust. It is read again when it has changed.");
    public static final ConfigKey<String> SSL_TRUSTSTORE_TYPE = TABLE.text("ssl.truststore.type", "JKS")
            .dynamicPerListener().served().doc("Its format: JKS, PKCS12 or PEM.");
    public static final ConfigKey<Optional<Secret>> SSL_TRUSTSTORE_PASSWORD = TABLE
            .optional("ssl.truststore.password", ValueType.SECRET)
            .dynamicPerListener().served().doc("Its password.");
    public static final ConfigKey<Optional<Secret>> SSL_TRUSTSTORE_CERTIFICATES = TABLE
            .optional("ssl.truststore.certificates", ValueType.SECRET)
            .dynamicPerListener().served()
            .doc("The certificates to trust, in PEM, instead of a file.");
    public static final ConfigKey<String> SSL_CLIENT_AUTH = TABLE.text("ssl.client.auth", "none")
            .oneOf("required", "requested", "none").dynamicPerBroker().perListener().served()
            .doc("Whether client certificates are required, requested, or not used. On the controllers'"
                    + " listener they are always required. With SASL_SSL only the key with the listener's prefix applies.");
    public static final ConfigKey<List<String>> SSL_ENABLED_PROTOCOLS = TABLE
            .list("ssl.enabled.protocols", "TLSv1.2", "TLSv1.3")
            .dynamicPerBroker().perListener().served().doc("The enabled TLS versions.");
    public static final ConfigKey<String> SSL_PROTOCOL = TABLE.text("ssl.protocol", "TLSv1.3")
            .dynamicPerBroker().perListener().served()
            .doc("The TLS version that the stores are loaded for; `ssl.enabled.protocols` sets the enabled versions.");
    public static final ConfigKey<List<String>> SSL_CIPHER_SUITES = TABLE.list("ssl.cipher.suites")
            .dynamicPerBroker().perListener().served()
            .doc("The cipher suites that are allowed, by Java's names; none listed means the usual ones with "
                    + "forward secrecy. With a list, Java's slower engine is used instead of BoringSSL.");
    public static final ConfigKey<String> SSL_ENDPOINT_IDENTIFICATION_ALGORITHM = TABLE
            .text("ssl.endpoint.identification.algorithm", "https")
            .dynamicPerBroker().perListener().served()
            .doc("How the node checks that a certificate belongs to the host it reached; empty means not "
                    + "at all.");
    public static final ConfigKey<String> SSL_PRINCIPAL_MAPPING_RULES = TABLE
            .text("ssl.principal.mapping.rules", "DEFAULT")
            .perListener().served()
            .doc("How a certificate's name becomes a principal's: `RULE:PATTERN/REPLACEMENT/[LU]` and `DEFAULT`, "
                    + "with commas between; the first rule that matches counts.");
    public static final ConfigKey<String> SSL_KEYMANAGER_ALGORITHM = TABLE
            .text("ssl.keymanager.algorithm", "SunX509")
            .dynamicPerBroker().perListener().served().doc("The algorithm of Java's key manager.");
    public static final ConfigKey<String> SSL_TRUSTMANAGER_ALGORITHM = TABLE
            .text("ssl.trustmanager.algorithm", "PKIX")
            .dynamicPerBroker().perListener().served().doc("The algorithm of Java's trust manager.");
    public static final ConfigKey<Optional<String>> SSL_PROVIDER = TABLE
            .optional("ssl.provider", ValueType.TEXT)
            .dynamicPerBroker().perListener().served()
            .doc("The Java security provider for TLS, or `BoringSSL` to use that faster engine also for clients with certificates.");
    public static final ConfigKey<Optional<String>> SSL_SECURE_RANDOM_IMPLEMENTATION = TABLE
            .optional("ssl.secure.random.implementation", ValueType.TEXT)
            .dynamicPerBroker().perListener().served().doc("Java's source of random numbers for TLS.");
    public static final ConfigKey<Boolean> SSL_ALLOW_DN_CHANGES = TABLE.flag("ssl.allow.dn.changes", false)
            .served()
            .doc("Whether a new key store may have another distinguished name than the one it replaces.");
    public static final ConfigKey<Boolean> SSL_ALLOW_SAN_CHANGES = TABLE.flag("ssl.allow.san.changes", false)
            .served().doc("Whether a new key store may name other hosts than the one it replaces.");
    public static final ConfigKey<List<String>> SASL_ENABLED_MECHANISMS = TABLE
            .list("sasl.enabled.mechanisms", "GSSAPI")
            .dynamicPerBroker().perListener().served()
            .doc("The SASL mechanisms that the node offers: PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER and GSSAPI.");
    public static final ConfigKey<String> SASL_MECHANISM_INTER_BROKER_PROTOCOL = TABLE
            .text("sasl.mechanism.inter.broker.protocol", "GSSAPI")
            .served().doc("The SASL mechanism by which brokers log in to each other.");
    public static final ConfigKey<String> SASL_MECHANISM_CONTROLLER_PROTOCOL = TABLE
            .text("sasl.mechanism.controller.protocol", "GSSAPI")
            .served()
            .doc("The SASL mechanism by which brokers and controllers log in to controllers: PLAIN or GSSAPI.");
    public static final ConfigKey<Optional<Secret>> SASL_JAAS_CONFIG = TABLE
            .optional("sasl.jaas.config", ValueType.SECRET)
            .dynamicPerBroker().perListener()
            .served().doc("The login module and its options, for one listener and one mechanism:"
                    + " `listener.name.NAME.MECHANISM.sasl.jaas.config`.");
    public static final ConfigKey<Integer> SASL_SERVER_MAX_RECEIVE_SIZE = TABLE
            .bytes("sasl.server.max.receive.size", 524_288)
            .atLeast(1).served().doc("The maximum size of a SASL message.");
    public static final ConfigKey<Optional<String>> SASL_SERVER_CALLBACK_HANDLER_CLASS = TABLE
            .optional("sasl.server.callback.handler.class", ValueType.CLASS_NAME)
            .perListener().served().doc("The class that checks the passwords or access tokens of clients.");
    public static final ConfigKey<Optional<String>> SASL_LOGIN_CALLBACK_HANDLER_CLASS = TABLE
            .optional("sasl.login.callback.handler.class", ValueType.CLASS_NAME)
            .perListener().served().doc("A Java class that supplies the node's own credentials.");
    public static final ConfigKey<Optional<String>> SASL_LOGIN_CLASS = TABLE
            .optional("sasl.login.class", ValueType.CLASS_NAME)
            .perListener().served().doc("A Java class that logs the node in.");
    public static final ConfigKey<Optional<String>> SASL_CLIENT_CALLBACK_HANDLER_CLASS = TABLE
            .optional("sasl.client.callback.handler.class", ValueType.CLASS_NAME)
            .perListener().served()
            .doc("A Java class that presents the node's credentials on each of its connections.");
    public static final ConfigKey<Long> CONNECTIONS_MAX_REAUTH_MS = TABLE.ms("connections.max.reauth.ms", 0L)
            .perListener().atLeast(0)
            .served().doc("The maximum time before a client must re-authenticate; 0 means never.");
    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_JWKS_ENDPOINT_URL = TABLE
            .optional("sasl.oauthbearer.jwks.endpoint.url", ValueType.TEXT)
            .perListener().served()
            .doc("Where the keys come from that sign access tokens, as a file: or https: URL.");
    public static final ConfigKey<Long> SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS = TABLE
            .ms("sasl.oauthbearer.jwks.endpoint.refresh.ms", 3_600_000L)
            .perListener().served().doc("How often those keys are refreshed.");
    public static final ConfigKey<Long> SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS = TABLE
            .ms("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", 100L)
            .perListener().served().doc("The backoff after a failed fetch of them.");
    public static final ConfigKey<Long> SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS = TABLE
            .ms("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", 10_000L)
            .perListener().served().doc("The maximum backoff.");
    public static final ConfigKey<List<String>> SASL_OAUTHBEARER_EXPECTED_AUDIENCE = TABLE
            .list("sasl.oauthbearer.expected.audience")
            .perListener().served().doc("The expected audience of a token.");
    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_EXPECTED_ISSUER = TABLE
            .optional("sasl.oauthbearer.expected.issuer", ValueType.TEXT)
            .perListener().served().doc("The expected issuer of a token.");
    public static final ConfigKey<Boolean> SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE = TABLE
            .flag("sasl.oauthbearer.allow.unverified.audience", false)
            .perListener().served()
            .doc("Whether tokens for any audience are accepted. Without this, an expected audience is required.");
    public static final ConfigKey<Boolean> SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER = TABLE
            .flag("sasl.oauthbearer.allow.unverified.issuer", false)
            .perListener().served()
            .doc("Whether tokens of any issuer are accepted. Without this, an expected issuer is required.");
    public static final ConfigKey<Integer> SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS = TABLE
            .key("sasl.oauthbearer.clock.skew.seconds", ValueType.integers(Unit.SECONDS)).defaultsTo(30)
            .perListener().served().doc("The permitted clock skew between the issuer and the node.");
    public static final ConfigKey<String> SASL_OAUTHBEARER_SCOPE_CLAIM_NAME = TABLE
            .text("sasl.oauthbearer.scope.claim.name", "scope")
            .perListener().served().doc("The claim of a token that holds its scope.");
    public static final ConfigKey<String> SASL_OAUTHBEARER_SUB_CLAIM_NAME = TABLE
            .text("sasl.oauthbearer.sub.claim.name", "sub")
            .perListener().served().doc("The claim of a token that holds its subject.");
    public static final ConfigKey<Optional<String>> SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL = TABLE
            .optional("sasl.oauthbearer.token.endpoint.url", ValueType.TEXT)
            .perListener().served()
            .doc("Where the node gets access tokens for its own logins, as an https: URL, or a file: URL of a token.");
    public static final ConfigKey<Optional<Secret>> DELEGATION_TOKEN_SECRET_KEY = TABLE
            .optional("delegation.token.secret.key", ValueType.SECRET)
            .served()
            .doc("The secret that signs delegation tokens, the same on all nodes; without it there are "
                    + "none.");
    public static final ConfigKey<Long> DELEGATION_TOKEN_MAX_LIFETIME_MS = TABLE
            .ms("delegation.token.max.lifetime.ms", 604_800_000L)
            .atLeast(1).served().doc("The maximum lifetime of a delegation token.");
    public static final ConfigKey<Long> DELEGATION_TOKEN_EXPIRY_TIME_MS = TABLE
            .ms("delegation.token.expiry.time.ms", 86_400_000L)
            .atLeast(1).served().doc("For how long a delegation token is valid unless it is renewed.");
    public static final ConfigKey<Long> DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS = TABLE
            .ms("delegation.token.expiry.check.interval.ms", 3_600_000L)
            .atLeast(1).served().doc("How often expired delegation tokens are removed.");

    private SecurityKeys() {}

    /** Whether a value of {@code authorizer.class.name} names a plug-in. */
    public static boolean isAuthorizerPlugin(String className) {
        return !className.isEmpty() && !className.equals(STANDARD_AUTHORIZER);
    }

    private static boolean arePrincipals(String text) {
        return Arrays.stream(text.split(";")).map(String::strip)
                .allMatch(each -> each.isEmpty() || each.indexOf(':') > 0);
    }
}
