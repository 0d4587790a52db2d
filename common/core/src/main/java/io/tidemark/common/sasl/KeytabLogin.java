package io.tidemark.common.sasl;

import io.tidemark.common.port.Clock;
import io.tidemark.common.system.SystemClock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's login at the KDC, repeated when a connection needs the ticket and that is old. Kafka's {@code KerberosLogin}
 * discards ticket and keys before it asks for new ones, so an outage of the KDC would lock out all clients. Created by
 * kafka-clients; safe on any thread.
 */
public final class KeytabLogin extends AbstractLogin {
    /** The time between two attempts once the ticket has expired. */
    private static final long RETRY_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(KeytabLogin.class);

    private record Ticket(Subject subject, long renewAtMs, long expiresAtMs) {
        Ticket postponedTo(long timeMs) {
            return new Ticket(subject, timeMs, expiresAtMs);
        }
    }

    private final Clock clock;
    private final AtomicReference<Ticket> current = new AtomicReference<>(new Ticket(new Subject(), 0, 0));
    private AuthenticateCallbackHandler callbacks = new DefaultLoginCallbackHandler();
    private String serviceName = "";
    private double renewFactor;
    private long minReloginMs;

    public KeytabLogin() {
        this(SystemClock.INSTANCE);
    }

    KeytabLogin(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void configure(Map<String, ?> configs, String section, Configuration jaas,
            AuthenticateCallbackHandler handler) {
        super.configure(configs, section, jaas, handler);
        callbacks = handler;
        renewFactor = (Double) Objects
                .requireNonNull(configs.get(SaslConfigs.SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR));
        minReloginMs = (Long) Objects
                .requireNonNull(configs.get(SaslConfigs.SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN));
        String option = JaasContext.configEntryOption(List.of(jaas.getAppConfigurationEntry(section)),
                "serviceName", null);
        serviceName = option != null ? option
                : Objects.toString(configs.get(SaslConfigs.SASL_KERBEROS_SERVICE_NAME), "");
    }

    @Override
    public LoginContext login() throws LoginException {
        LoginContext context = new LoginContext(contextName(), null, callbacks, configuration());
        context.login();
        long expiresAtMs = context.getSubject().getPrivateCredentials(KerberosTicket.class).stream()
                .mapToLong(ticket -> ticket.getEndTime().toInstant().toEpochMilli()).min()
                .orElse(Long.MAX_VALUE);
        long nowMs = clock.wallMs();
        long renewAtMs = (long) (nowMs + (expiresAtMs - nowMs) * Math.min(renewFactor, 1));
        current.set(new Ticket(context.getSubject(), renewAtMs, expiresAtMs));
        return context;
    }

    /** May block on the KDC. While one caller replaces a ticket that is still valid, the others use it. */
    @Override
    public Subject subject() {
        Ticket ticket = current.get();
        long nowMs = clock.wallMs();
        long leftMs = ticket.expiresAtMs() - nowMs;
        if (nowMs >= ticket.renewAtMs() && (leftMs <= 0
                || current.compareAndSet(ticket, ticket.postponedTo(nowMs + Math.min(minReloginMs, leftMs)))))
            renew(ticket);
        return current.get().subject();
    }

    private void renew(Ticket old) {
        try {
            login();
        } catch (LoginException e) {
            // A ticket that is still valid has been postponed already.
            current.compareAndSet(old, old.postponedTo(clock.wallMs() + RETRY_MS));
            LOG.warn("Failed to renew the node's Kerberos ticket, which is valid until {}: {}",
                    Instant.ofEpochMilli(old.expiresAtMs()), KerberosFailure.describe(e));
        }
    }

    @Override
    public String serviceName() {
        return serviceName;
    }

    /** Does nothing: logins that are under way still use the ticket. */
    @Override
    public void close() {}
}
