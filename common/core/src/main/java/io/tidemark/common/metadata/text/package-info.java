/**
 * Describes metadata events in one line of text each.
 *
 * <pre>
 *   (MetadataRecord, the image before it, if known) --EventFormatter--> "broker 2, epoch 17, was fenced"
 * </pre>
 *
 * <p>The text contains names unchanged, with any characters that they have: code that prints it must escape them for a
 * terminal. The secrets of credentials are omitted; a {@link io.tidemark.common.metadata.text.ValueRedactor} replaces the
 * values of configs. Stateless; safe on any thread.
 */
@NullMarked
package io.tidemark.common.metadata.text;

import org.jspecify.annotations.NullMarked;
