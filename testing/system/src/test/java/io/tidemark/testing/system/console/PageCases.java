package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/** Tests of pages. Each begins with the admin logged in, and must use names of its own: the cluster is shared. */
@Timeout(180)
@ExtendWith(PageCases.SharedConsole.class)
abstract class PageCases {
    /** Breaks out of an attribute, an element or a cell of a spreadsheet, unless it stays text. */
    static final String HOSTILE = "=1\"' injected><injected style=top:0></textarea><script>x()</script>&amp;";

    ConsoleCluster cluster;
    Browser browser;

    /** Gives all tests within the outermost class one cluster. */
    static final class SharedConsole extends TypeBasedParameterResolver<ConsoleCluster> {
        @Override
        public ConsoleCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
            ExtensionContext outermost = context;
            while (outermost.getParent().orElseThrow().getTestClass().isPresent())
                outermost = outermost.getParent().orElseThrow();
            return outermost.getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(ConsoleCluster.class);
        }
    }

    @BeforeAll
    static void requireBrowser() {
        assumeTrue(Browser.isInstalled(), "needs chromium and chromedriver");
    }

    @BeforeEach
    void logIn(ConsoleCluster shared) {
        cluster = shared;
        browser = shared.browser.logIn(ConsoleCluster.ADMIN);
    }

    @AfterEach
    void noScriptHasFailedOrBeenBlocked() {
        assertThat(browser.takeErrors()).isEmpty();
    }
}
