/**
 * Says what settings mean, and what changing them would delete. {@link io.tidemark.common.admin.configs.SettingsEffect} is the
 * entry for the commands and the console. Its calls block the thread that makes them.
 */
@NullMarked
package io.tidemark.common.admin.configs;

import org.jspecify.annotations.NullMarked;
