/**
 * {@code tidemark features}: shows and changes the levels of a cluster's features. The controllers
 * decide whether a change is safe. Owned by the command's main thread.
 */
@NullMarked
package io.tidemark.cli.features;

import org.jspecify.annotations.NullMarked;
