/**
 * What all pages share: routes, parameters, templates, assets and the headers of replies. A handler gets a
 * {@code Visit}, may block, and returns a {@code PageResult}. It runs on one thread of the console's pool.
 */
@NullMarked
package io.tidemark.broker.console.web;

import org.jspecify.annotations.NullMarked;
