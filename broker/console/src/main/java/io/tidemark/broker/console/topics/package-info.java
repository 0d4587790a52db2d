/**
 * The pages that list, show, create, configure and delete topics. They keep no state: each call reads what it shows
 * from the brokers, as its user.
 */
@NullMarked
package io.tidemark.broker.console.topics;

import org.jspecify.annotations.NullMarked;
