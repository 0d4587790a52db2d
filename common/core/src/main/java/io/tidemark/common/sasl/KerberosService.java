package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.KerberosKeys;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;

/** Accepts the Kerberos tickets of a listener's clients, which needs the keytab but no KDC. Safe on any thread. */
final class KerberosService implements LoginCallbacks {
    private static final String GSSAPI = SaslMechanism.GSSAPI.label();

    private final NodeLogin login;
    private final Subject subject;
    private final KerberosName name;
    private final KerberosShortNamer users;

    private KerberosService(NodeLogin login, List<String> rules) {
        this.login = login;
        subject = login.subject();
        KerberosPrincipal principal = subject.getPrincipals(KerberosPrincipal.class).stream().findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "its JAAS configuration has no Krb5LoginModule with a principal; add one, or set sasl.enabled.mechanisms without GSSAPI"));
        name = KerberosName.parse(principal.getName());
        if (name.hostName() == null)
            throw new IllegalArgumentException(principal + " is not of the form SERVICE/HOST@REALM");
        if (subject.getPrivateCredentials(KerberosKey.class).isEmpty()
                && subject.getPrivateCredentials(KeyTab.class)
                        .stream().allMatch(keytab -> keytab.getKeys(principal).length == 0))
            throw new IllegalArgumentException("it has no key of " + principal
                    + "; set storeKey=true, useKeyTab=true and keyTab in its JAAS configuration");
        users = KerberosShortNamer.fromUnparsedRules(defaultRealm(), rules);
    }

    /** Logs in with the listener's JAAS configuration. May block. */
    static KerberosService of(DynamicBrokerConfig config, String listener) throws ConfigException {
        NodeLogin login = NodeLogin.create(config, listener, SaslMechanism.GSSAPI);
        try {
            return new KerberosService(login, rules(config, listener));
        } catch (IllegalArgumentException e) {
            login.close();
            throw new ConfigException(
                    List.of("The listener %s cannot accept Kerberos tickets: %s.".formatted(listener,
                            e.getMessage())));
        }
    }

    static List<String> rules(DynamicBrokerConfig config, String listener) {
        return config.listenerOverride(listener, GSSAPI, KerberosKeys.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES)
                .or(() -> config.listenerOverride(listener,
                        KerberosKeys.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES))
                .orElseGet(() -> config.currentValue(KerberosKeys.SASL_KERBEROS_PRINCIPAL_TO_LOCAL_RULES));
    }

    /** Java adds the default realm to a name that has none. */
    private static String defaultRealm() {
        try {
            return new KerberosPrincipal("anyone").getRealm();
        } catch (IllegalArgumentException none) {
            return "";
        }
    }

    /** May block, since Java looks up the host's name. */
    SaslServer newServer(LoginCallbacks callbacks) {
        return Subject.callAs(subject,
                () -> Sasl.createSaslServer(GSSAPI, name.serviceName(), name.hostName(), Map.of(),
                        callbacks));
    }

    /** Maps the name of a Kerberos principal to that of a user. */
    String user(String principal) {
        try {
            return users.shortName(KerberosName.parse(principal));
        } catch (IOException e) {
            throw new KafkaException("no rule of sasl.kerberos.principal.to.local.rules maps " + principal,
                    e);
        }
    }

    /** A client is the owner of its ticket, whichever identity it requests. */
    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback each : callbacks) {
            if (!(each instanceof AuthorizeCallback identity))
                throw new UnsupportedCallbackException(each);
            identity.setAuthorized(true);
            identity.setAuthorizedID(identity.getAuthenticationID());
        }
    }

    @Override
    public Optional<Objection> objection(Throwable refusal) {
        return Optional.of(new Objection("invalid ticket",
                "it sent no valid Kerberos ticket for " + name + ": " + KerberosFailure.describe(refusal)));
    }

    @Override
    public void close() {
        login.close();
    }
}
