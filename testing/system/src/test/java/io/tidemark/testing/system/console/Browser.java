package io.tidemark.testing.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.console.web.Href;
import io.tidemark.common.system.SystemClock;
import io.tidemark.testing.cluster.Polling;
import java.io.File;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium, used as a person would. Each step is repeated until it succeeds, since pages reload their parts. */
final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String FIND = """
            const [selector, text, row] = arguments;
            if (document.readyState !== 'complete') return null;
            const label = each => (each.ariaLabel ?? (each.labels?.[0] ?? each).textContent).trim();
            const all = [...document.querySelectorAll(selector)].filter(each => each.checkVisibility()
                && (!row || each.closest('tr')?.textContent.includes(row))).sort((a, b) => !a.closest('main') - !b.closest('main'));
            return all.find(each => label(each) === text)
                ?? all.find(each => !each.matches('a, button') && label(each).startsWith(text)) ?? null;
            """;

    private final ChromeDriver driver;
    private final URI console;
    private final List<String> log = new ArrayList<>();

    Browser(URI console) {
        this.console = console;
        ChromeOptions options = new ChromeOptions().setBinary(program("chromium").orElseThrow()).addArguments(
                "--headless", "--disable-gpu", "--disable-quic",
                "--no-first-run", "--disable-background-networking", "--disable-component-update",
                "--disable-sync", "--disable-dev-shm-usage", "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--window-size=1360,1000");
        if (System.getProperty("user.name").equals("root"))
            options.addArguments("--no-sandbox");
        options.setExperimentalOption("prefs", Map.of("credentials_enable_service", false,
                "profile.password_manager_leak_detection", false));
        driver = new ChromeDriver(new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver").orElseThrow()).withTimeout(PATIENCE).build(),
                options);
    }

    static boolean isInstalled() {
        return program("chromium").isPresent() && program("chromedriver").isPresent();
    }

    private static Optional<File> program(String name) {
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator))
                .map(each -> new File(each, name)).filter(File::canExecute).findFirst();
    }

    /** Logs in a user whose password is its name, and leaves a page open that asks nothing of the cluster. */
    Browser logIn(String user) {
        return open("login?next=topic-create").fill("User", user).fill("Password", user).click("Log in")
                .await("Log out");
    }

    Browser open(String page) {
        driver.get(console.resolve(page).toString());
        return this;
    }

    Browser open(Href page) {
        return open(page.url());
    }

    /** Clicks the link, button or check box with this text. */
    Browser click(String text) {
        return clickInRow("", text);
    }

    /** Clicks by a script: a pointer would miss an element that a live part moves in that moment. */
    Browser clickInRow(String row, String text) {
        return use("a, button, summary, [type=checkbox], [type=radio]", text, row, element -> {
            if (element.getTagName().equals("a") && element.getDomAttribute("hx-get") == null)
                driver.get(Objects.requireNonNull(element.getDomProperty("href")));
            else
                driver.executeScript("(window.lastClicked = arguments[0]).click()", element);
        });
    }

    /** Types into the field whose label begins with this text, or chooses the option of a list. */
    Browser fill(String label, CharSequence value) {
        return use("input:not([type=checkbox]), textarea, select", label, "", field -> {
            if (field.getTagName().equals("select")) {
                field.findElement(By.xpath("option[normalize-space()='" + value + "']")).click();
            } else {
                field.clear();
                field.sendKeys(value);
            }
        });
    }

    Browser confirm(String name) {
        return fill("To confirm", name);
    }

    private Browser use(String selector, String text, String row, Consumer<WebElement> action) {
        return until("'" + text + "' to use", () -> {
            if (!(driver.executeScript(FIND, selector, text, row) instanceof WebElement found))
                return false;
            action.accept(found);
            return true;
        });
    }

    /** Waits until the page has all of these texts. White space, also between cells, counts as one space. */
    Browser await(String... texts) {
        return until(List.of(texts).toString(), () -> Stream.of(texts).allMatch(text()::contains));
    }

    /** The same for a page that shows a change only when it is loaded again. */
    Browser reloadUntil(String... texts) {
        return until(List.of(texts).toString(), () -> {
            boolean isShown = Stream.of(texts).allMatch(text()::contains);
            if (!isShown)
                driver.navigate().refresh();
            return isShown;
        });
    }

    Browser until(String what, BooleanSupplier condition) {
        long deadline = SystemClock.INSTANCE.monotonicMs() + PATIENCE.toMillis();
        WebDriverException last = null;
        for (Polling polling = new Polling(); SystemClock.INSTANCE.monotonicMs() < deadline; pause(polling)) {
            try {
                if (condition.getAsBoolean())
                    return this;
                repeatUnsentChange();
            } catch (WebDriverException replacedMeanwhile) {
                last = replacedMeanwhile;
            }
        }
        throw new AssertionError("Timed out waiting for %s at %s: %s%n%s".formatted(what,
                driver.getCurrentUrl(), text(), readLog()), last);
    }

    /** Chromium drops unsent requests when any network interface changes, as when another test starts a container. */
    private void repeatUnsentChange() {
        if (text().contains("This node does not answer. The change")
                && readLog().removeIf(each -> each.contains("net::ERR_NETWORK_CHANGED")))
            script("window.lastClicked.click()");
        else if (text().contains("This node does not answer, so")
                && readLog()
                        .removeIf(each -> each.contains("?q=") && each.contains("net::ERR_NETWORK_CHANGED")))
            script("document.activeElement.dispatchEvent(new Event('input', {bubbles: true}))");
    }

    private List<String> readLog() {
        driver.manage().logs().get(LogType.BROWSER).forEach(each -> log.add(each.getMessage()));
        return log;
    }

    private static void pause(Polling polling) {
        try {
            polling.pause();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the page's text, with that of a notice that has faded, and without the list of time zones. */
    String text() {
        assertThat(script("return document.querySelector('injected, [injected]')?.outerHTML ?? ''"))
                .isEmpty();
        return script("return document.body.innerText.replace(window.zone?.innerText ?? '', '')"
                + " + ' ' + (window.toast?.textContent ?? '')")
                .replaceAll("\\s+", " ");
    }

    String script(String body) {
        return String.valueOf(driver.executeScript(body));
    }

    /** Runs steps on the screen of a phone. */
    void onNarrowScreen(Runnable steps) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", 390, "height", 800, "deviceScaleFactor", 1, "mobile", false));
        try {
            steps.run();
        } finally {
            driver.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }

    /** Returns the errors of scripts and the violations of the security policy since the last call. */
    List<String> takeErrors() {
        List<String> errors = readLog().stream()
                .filter(each -> each.contains("Content Security Policy") || each.contains("Uncaught")
                        || each.matches(".*/assets/.*status of 404.*"))
                .toList();
        log.clear();
        return errors;
    }

    @Override
    public void close() {
        driver.quit();
    }
}
