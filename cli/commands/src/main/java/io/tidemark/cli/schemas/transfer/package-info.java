/**
 * Copies a registry with its ids. An import reads all of its source into a {@code RegistryDump}, compares that with the
 * target in an {@code ImportPlan}, and only then changes the target in an {@code ImportRun}. It keeps no state of its
 * own: after an interruption, the next plan has what is left.
 */
@NullMarked
package io.tidemark.cli.schemas.transfer;

import org.jspecify.annotations.NullMarked;
