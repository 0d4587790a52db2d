package io.tidemark.common.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/** Plug-ins for logins that use nothing but kafka-clients. */
public final class SampleLoginPlugins {
    /** Logins of the user {@code hang} wait here. */
    public static final Semaphore HANGING = new Semaphore(0);

    private SampleLoginPlugins() {}

    /** A principal that equals none of Kafka's class, and prints differently. */
    public static final class Employee extends KafkaPrincipal {
        Employee(String name) {
            super(USER_TYPE, name);
        }

        @Override
        public String toString() {
            return "Employee(" + getName() + ")";
        }
    }

    /** Appends the protocol to the usual name; fails on the listener BROKEN. */
    public static final class EmployeeBuilder extends DefaultKafkaPrincipalBuilder implements Configurable {
        public EmployeeBuilder() {
            super(null, SslPrincipalMapper.fromRules("DEFAULT"));
        }

        @Override
        public void configure(Map<String, ?> configs) {
            assertThat(configs.get("sasl.kerberos.principal.to.local.rules")).isEqualTo(List.of("DEFAULT"));
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            if (context.listenerName().equals("BROKEN"))
                throw new NoClassDefFoundError("of a test");
            return new Employee(super.build(context).getName() + "@" + context.securityProtocol());
        }
    }

    /** Accepts every user with the {@code directory.password}, and the token with that text. As a client it has both. */
    public static final class UserDirectory implements AuthenticateCallbackHandler {
        private String password = "";

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            password = (String) Objects.requireNonNull(configs.get("directory.password"),
                    "no directory.password");
        }

        @Override
        public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
            for (Callback each : callbacks) {
                switch (each) {
                    case NameCallback name -> lookUp(name);
                    case PasswordCallback own -> own.setPassword(password.toCharArray());
                    case OAuthBearerTokenCallback own -> own.token(token());
                    case PlainAuthenticateCallback plain ->
                        plain.authenticated(password.equals(new String(plain.password())));
                    case ScramCredentialCallback scram -> scram.scramCredential(credential());
                    case OAuthBearerValidatorCallback bearer when bearer.tokenValue().equals(password) ->
                        bearer.token(token());
                    case OAuthBearerValidatorCallback bearer -> bearer.error("invalid_token", null, null);
                    default -> throw new UnsupportedCallbackException(each);
                }
            }
        }

        private static void lookUp(NameCallback name) throws IOException {
            switch (name.getDefaultName()) {
                case null -> name.setName("node");
                case "hang" -> HANGING.acquireUninterruptibly();
                case "throw" -> throw new IOException("the directory is down");
                default -> name.setName(name.getDefaultName());
            }
        }

        private OAuthBearerToken token() {
            long nowMs = System.currentTimeMillis();
            return new BasicOAuthBearerToken(password, Set.of(), nowMs + 3_600_000, "bearer", nowMs);
        }

        private ScramCredential credential() throws IOException {
            try {
                return new ScramFormatter(ScramMechanism.SCRAM_SHA_256).generateCredential(password, 4096);
            } catch (GeneralSecurityException e) {
                throw new IOException(e);
            }
        }

        @Override
        public void close() {}
    }

    /** Supplies a name and a password that are in no JAAS line. */
    public static final class VaultLogin extends DefaultLogin {
        @Override
        public Subject subject() {
            return new Subject(true, Set.of(), Set.of("vault"), Set.of("secret"));
        }
    }
}
