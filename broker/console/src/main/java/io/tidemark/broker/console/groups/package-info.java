/**
 * The pages of groups of all kinds. A list reads the lag of its own rows only. A reset carries its preview in the form,
 * so that it sets the offsets that the user has seen.
 */
@NullMarked
package io.tidemark.broker.console.groups;

import org.jspecify.annotations.NullMarked;
