/**
 * Decisions about mirrors: their definitions, the states of their topics, and the metadata that they copy. {@link
 * io.tidemark.controller.decision.mirror.ChangeMirror} is the entry. Copied topics, configs, ACLs and quotas pass the
 * same validation as a client's. The package keeps no state between decisions.
 */
@NullMarked
package io.tidemark.controller.decision.mirror;

import org.jspecify.annotations.NullMarked;
