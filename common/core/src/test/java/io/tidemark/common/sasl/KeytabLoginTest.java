package io.tidemark.common.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedClock;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When tickets of an hour are replaced, by a simulated clock. */
class KeytabLoginTest {
    private static final long MINUTE_MS = 60_000;

    private final SimulatedClock clock = new SimulatedClock();
    private final KeytabLogin login = new KeytabLogin(clock);
    private boolean isKdcDown;
    private int requests;

    /** Stands for Krb5LoginModule and the KDC. */
    public static final class TicketModule extends PlainLoginModule {
        private boolean isKdcDown;

        @Override
        public void initialize(Subject subject, CallbackHandler handler, Map<String, ?> state,
                Map<String, ?> options) {
            KeytabLoginTest test = (KeytabLoginTest) Objects.requireNonNull(options.get("test"));
            test.requests++;
            isKdcDown = test.isKdcDown;
            KerberosPrincipal name = new KerberosPrincipal("kafka/localhost@TIDEMARK.TEST");
            subject.getPrivateCredentials()
                    .add(new KerberosTicket(new byte[1], name, name, new byte[16], 17, null,
                            null, null, Date.from(Instant.ofEpochMilli(test.clock.wallMs() + 60 * MINUTE_MS)),
                            null, null));
        }

        @Override
        public boolean login() {
            return !isKdcDown;
        }
    }

    @BeforeEach
    void logIn() throws LoginException {
        login.configure(new ConfigDef().withClientSaslSupport().parse(Map.of()), "KafkaServer",
                new Configuration() {
                    @Override
                    public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
                        return new AppConfigurationEntry[] {
                            new AppConfigurationEntry(TicketModule.class.getName(),
                                    AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                                    Map.of("test", KeytabLoginTest.this))};
                    }
                }, new AbstractLogin.DefaultLoginCallbackHandler());
        login.login();
    }

    private Subject after(long ms) {
        clock.advanceMs(ms);
        return login.subject();
    }

    @Test
    void aTicketIsReplacedAfterFourFifthsOfItsLife() {
        Subject first = login.subject();
        assertThat(after(47 * MINUTE_MS)).isSameAs(first);
        assertThat(after(MINUTE_MS)).isNotSameAs(first).isSameAs(after(47 * MINUTE_MS));
    }

    @Test
    void aFailedRenewalIsRepeatedEachMinuteAndAfterTheExpiryEachSecond() {
        Subject first = login.subject();
        isKdcDown = true;
        assertThat(after(50 * MINUTE_MS)).isSameAs(first).isSameAs(after(MINUTE_MS - 1));
        assertThat(requests).isEqualTo(2);
        assertThat(after(1)).isSameAs(after(10 * MINUTE_MS)).isSameAs(after(999));
        assertThat(requests).isEqualTo(4);
        isKdcDown = false;
        assertThat(after(1)).isNotSameAs(first);
    }
}
