/**
 * The schema registry of a broker. {@code state} has its content, {@code change} its rules, {@code store} keeps it in the
 * topic {@code _schemas}, {@code api} serves it over HTTP, and {@code validation} checks records against it.
 */
@NullMarked
package io.tidemark.broker.registry;

import org.jspecify.annotations.NullMarked;
