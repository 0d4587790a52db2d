package io.tidemark.broker.console.login;

import io.tidemark.broker.console.web.View;

/**
 * The login page.
 *
 * @param next the page that the user wants
 * @param failure empty before the first attempt
 */
public record LoginForm(String next, boolean takesPasswords, boolean hasProvider,
        String failure) implements View {}
