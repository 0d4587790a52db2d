package io.tidemark.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Disables the product's log in tests with thousands of faults, unless one seed is repeated with {@code -Dseed}. */
public final class QuietLogging implements BeforeAllCallback, AfterAllCallback {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.tidemark");

    @Override
    public void beforeAll(ExtensionContext context) {
        LOG.setLevel(Seeds.isReplay() ? Level.DEBUG : Level.OFF);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        LOG.setLevel(null);
    }
}
